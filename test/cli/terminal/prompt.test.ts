import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { caller } from '../../../cli/caller';
import { HiddenInput } from '../../../cli/terminal/hidden-input';
import { ask, askHidden } from '../../../cli/terminal/prompt';
import { askValue } from '../../../toolkit/deploy/seed/answers';
import { pem, savedAs } from '../saved-as';

let shown: string;
afterEach(() => jest.restoreAllMocks());

/** @param answers One for each time that a question is shown. */
function use(stdin: Readable, ...answers: (string | Buffer)[]): void {
  shown = '';
  jest.spyOn(process, 'stdin', 'get').mockReturnValue(stdin as typeof process.stdin);
  jest.spyOn(console, 'error').mockImplementation((text) => {
    shown += `${text}\n`;
  });
  jest.spyOn(process.stderr, 'write').mockImplementation((text) => {
    shown += text;
    if (String(text).endsWith(': ') && answers.length > 0) setImmediate(() => stdin.push(answers.shift()));
    return true;
  });
}
const typing = (...answers: (string | Buffer)[]) => use(Object.assign(new PassThrough(), { isTTY: true }), ...answers);
const pasted = (text: string) => `\u001b[200~${text}\u001b[201~`;
const askBundle = () => askValue(caller().io, 'shop/ca', 'bundle', 'skip');

test.each([
  ['as typed lines', (pem + pem).replaceAll('\n', '\r')],
  ['with CRLF', (pem + pem).replaceAll('\n', '\r\n')],
  ['between the marks of a terminal', `${pasted((pem + pem).trim())}\r`],
])('certificates that are pasted %s arrive whole', async (_, keys) => {
  typing(keys);
  expect(await askBundle()).toBe(pem + pem);
  expect(shown).toContain('Read 8 lines.');
  expect(shown).not.toContain('clear');
});

test.each<[string, string | Buffer]>([
  ['has 2 lines, and is not a whole certificate or key', 'clear\rclear\r'],
  ['is incomplete', '-----BEGIN CERTIFICATE-----\r\r'],
  ['begins or ends with a blank', 'clear \r'],
  ['is not UTF-8', Buffer.from('clearü\r', 'latin1')],
  ['has a key such as an arrow', 'clear\u001b[Dx\r'],
  ['is larger than 1 MiB', `${pasted('clear'.repeat(220_000))}\r`],
])('a value that %s is asked for again', async (message, keys) => {
  typing(keys, 'right\r');
  expect(await askBundle()).toBe('right');
  expect(shown).toContain(message);
  expect(shown).not.toContain('clear');
});

test('backspace and ctrl-U delete, and ctrl-C ends the question', async () => {
  typing('wrong\u0015grüö\u007fn\r', 'a\u0003');
  expect(await askHidden('Share: ')).toBe('grün');
  await expect(askHidden('Share: ')).rejects.toThrow('The input ended');
});

test('a pause within a paste does not end the answer', () => {
  for (const start of ['-----BEGIN CERTIFICATE-----\r', '\u001b[200~first line\r']) {
    const input = new HiddenInput(100);
    input.add(Buffer.from(start));
    expect(input.state).toBe('typing');
  }
});

test('a visible question refuses several lines', async () => {
  typing('dev\nprod\n', ' dev \n');
  expect(await ask('Name: ')).toBe('dev');
  expect(shown).toContain('The answer has several lines.');
});

test.each(Object.entries(savedAs))('each line of a pipe in %s answers one question', async (_, save) => {
  use(new PassThrough().end(save('één\n\nthree')));
  expect([await askHidden('1: '), await askHidden('2: '), await ask('3: ')]).toEqual(['één', '', 'three']);
  await expect(ask('4: ')).rejects.toThrow('The input ended');
});

test('an endless line in a pipe is refused', async () => {
  const endless: Readable = new Readable({ read: () => setImmediate(() => endless.push('a'.repeat(65_536))) });
  use(endless);
  await expect(askHidden('Share: ')).rejects.toThrow('larger than 1 MiB');
});

test('a signal cancels a question', async () => {
  for (const isTTY of [true, false]) {
    use(Object.assign(new PassThrough(), { isTTY }));
    await expect(ask('Retry? ', AbortSignal.timeout(1))).rejects.toThrow('The input ended');
  }
});

test('a program ends after its last question, although the pipe stays open', async () => {
  const args = ['-r', 'tsx/cjs', '-e', "require('./cli/terminal/prompt').askHidden('Share: ')"];
  const program = spawn(process.execPath, args, { cwd: join(__dirname, '../../..'), timeout: 60_000 });
  program.stdin.write('one\ntwo\n');
  expect(await once(program, 'exit')).toEqual([0, null]);
  program.stdin.destroy();
});

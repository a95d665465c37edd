import { createInterface } from 'node:readline';
import { UserError } from '../../constructs/user-error';
import { withoutControls } from '../../toolkit/control-characters';
import { encodingOf, exactTextOf, MiB } from '../../toolkit/input/read-input';
import type { HiddenOptions } from '../../toolkit/io';
import { HiddenInput } from './hidden-input';

const maxBytes = MiB;
const tooLong = 'The answer is larger than 1 MiB, the limit.';
/** Input that follows Enter this soon is the next line of a paste. */
const pasteMilliseconds = 100;
const bracketedPaste = { on: '\u001b[?2004h', off: '\u001b[?2004l' };

const ended = () => new UserError('The input ended before there was an answer, so nothing was done.');

/**
 * Asks for one line. The question goes to standard error, because standard output is for the result.
 *
 * @param interrupted Cancels the question.
 * @throws UserError if the input ends, or the question is cancelled.
 */
export async function ask(question: string, interrupted?: AbortSignal): Promise<string> {
  for (;;) {
    const text = withoutControls(question);
    const lines = process.stdin.isTTY ? await typedLines(text, interrupted) : [await pipedLine(text, interrupted)];
    const answer = lines.join('\n').trim();
    if (answer.includes('\n')) console.error('The answer has several lines. Enter one line.');
    else if (process.stdin.isTTY && answer.includes('\uFFFD'))
      console.error('The answer is not UTF-8. Set your terminal to UTF-8.');
    else return answer;
  }
}

/**
 * Asks for one line, and does not show what is typed. Asks again if the answer would not arrive as it was meant.
 *
 * @throws UserError if the input ends, for example by ctrl-C.
 */
export async function askHidden(question: string, options: HiddenOptions = {}): Promise<string> {
  const { pem = false, otherwise = 'Enter it again.' } = options;
  const text = withoutControls(question);
  if (!process.stdin.isTTY) return pipedLine(text).finally(() => process.stderr.write('\n'));
  for (;;) {
    const bytes = await typedHidden(text);
    const answer = bytes?.toString().replace(/^\n+|\n+$/g, '') ?? '';
    const { length: lines } = answer.split('\n');
    const isPem = pem && /^-----BEGIN .*\n-----END [^\n]*-----\s*$/s.test(answer);
    if (!bytes) console.error(`${tooLong} ${otherwise}`);
    else if (answer.includes('\uFFFD')) console.error(`The answer is not UTF-8. Check your terminal. ${otherwise}`);
    else if (/[^\P{Cc}\n\t]/u.test(answer))
      console.error(`The answer has a key such as an arrow or Escape in it. ${otherwise}`);
    else if (lines === 1) return answer;
    else if (!isPem)
      console.error(
        `The answer has ${lines} lines${pem ? ', and is not a whole certificate or key' : ''}. ${otherwise}`,
      );
    else {
      console.error(`Read ${lines} lines.`);
      return `${answer.trimEnd()}\n`;
    }
  }
}

/** @returns one line, or all lines of a paste */
function typedLines(question: string, signal?: AbortSignal): Promise<readonly string[]> {
  const terminal = createInterface({ input: process.stdin, output: process.stderr, ...(signal && { signal }) });
  const lines: string[] = [];
  let quiet: NodeJS.Timeout | undefined;
  return new Promise((resolve, reject) => {
    terminal.once('close', () => (lines.length > 0 ? resolve([...lines, terminal.line]) : reject(ended())));
    terminal.on('line', (line) => {
      lines.push(line);
      clearTimeout(quiet);
      quiet = setTimeout(() => terminal.close(), pasteMilliseconds);
    });
    terminal.setPrompt(question);
    terminal.prompt();
  });
}

/** Reads a paste to its end, also beyond the limit, so that no part of it reaches the shell. @returns undefined beyond the limit */
async function typedHidden(question: string): Promise<Buffer | undefined> {
  const { stdin, stderr } = process;
  const input = new HiddenInput(maxBytes);
  let quiet: NodeJS.Timeout | undefined;
  stdin.setRawMode?.(true);
  stderr.write(`${stderr.isTTY ? bracketedPaste.on : ''}${question}`);
  try {
    await listen((chunk, done) => {
      clearTimeout(quiet);
      if (chunk) input.add(chunk);
      if (!chunk || input.state === 'cancelled') done();
      else if (input.state === 'entered') quiet = setTimeout(done, pasteMilliseconds);
    });
    if (input.state !== 'entered') throw ended();
    return input.bytes;
  } finally {
    stderr.write(`${stderr.isTTY ? bracketedPaste.off : ''}\n`);
    stdin.setRawMode?.(false);
  }
}

/** What was read beyond the last answer. Giving it back to the stream would start reading again, and keep the process alive. */
const unread = new WeakMap<object, Buffer>();

/** Reads one line from a pipe or a file. Later lines answer later questions. */
async function pipedLine(question: string, signal?: AbortSignal): Promise<string> {
  process.stderr.write(question);
  let bytes = unread.get(process.stdin) ?? Buffer.alloc(0);
  const lineLength = () => {
    const newline = Buffer.from(encodingOf(bytes) === 'UTF-16LE' ? [10, 0] : [10]);
    const at = bytes.indexOf(newline);
    return at < 0 ? undefined : at + newline.length;
  };
  if (!lineLength()) {
    await listen((chunk, done) => {
      if (chunk) bytes = Buffer.concat([bytes, chunk]);
      if (!chunk || lineLength() || bytes.length > maxBytes) done();
    }, signal);
  }
  const length = lineLength() ?? bytes.length;
  if (length === 0) throw ended();
  if (length > maxBytes) throw new UserError(tooLong);
  unread.set(process.stdin, bytes.subarray(length));
  return exactTextOf({ name: 'The answer', bytes: bytes.subarray(0, length) }).replace(/\r?\n$/, '');
}

/** Passes standard input to `receive` until it calls `done`. The end of the input is a call without a chunk. */
async function listen(
  receive: (chunk: Buffer | undefined, done: () => void) => void,
  signal?: AbortSignal,
): Promise<void> {
  const { stdin } = process;
  let [done, cancel] = [() => {}, () => {}];
  const finished = new Promise<void>((resolve, reject) => {
    [done, cancel] = [resolve, () => reject(ended())];
  });
  const pass = (chunk?: Buffer | string) => receive(chunk === undefined ? undefined : Buffer.from(chunk), done);
  if (signal?.aborted) cancel();
  else if (stdin.readableEnded) pass();
  signal?.addEventListener('abort', cancel);
  stdin.on('data', pass).on('end', pass).on('error', cancel).resume();
  try {
    await finished;
  } finally {
    // Within a listener for data, a pause would not stop Node.js from reading, and the process would never exit.
    stdin.off('data', pass).off('end', pass).off('error', cancel).pause();
    signal?.removeEventListener('abort', cancel);
  }
}

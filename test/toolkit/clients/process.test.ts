import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Child } from '../../../toolkit/clients/process';
import { freePort, isTaken } from '../../servers/port';

let logFile: string;
beforeEach(() => {
  logFile = join(mkdtempSync(join(tmpdir(), 'child-')), 'log');
});

const node = (script: string, onLine?: (line: string) => void) =>
  new Child({
    name: 'node',
    command: [process.execPath, '-e', script],
    env: process.env,
    logFile,
    ...(onLine && { onLine }),
  });

test('all lines are reported and logged before the exit code, including a last line without a line break', async () => {
  const lines: string[] = [];
  const long = 'x'.repeat(1_000_000);
  const child = node(`process.stdout.write('first\\n' + 'x'.repeat(1_000_000)); process.exitCode = 3`, (line) =>
    lines.push(line),
  );
  expect(await child.exitCode).toBe(3);
  expect(lines).toEqual(['first', long]);
  expect(readFileSync(logFile, 'utf8')).toContain(long);
});

test('a missing program has the exit code 127', async () => {
  const missing = new Child({ name: 'missing', command: ['no-such-program'], env: process.env, logFile });
  expect(await missing.exitCode).toBe(127);
});

test('stopping a child also stops the processes that it started', async () => {
  const port = await freePort();
  const listener = `require("net").createServer().listen(${port}, "127.0.0.1")`;
  const child = node(`require('child_process').spawn(process.execPath, ['-e', '${listener}'], { stdio: 'inherit' })`);
  await child.untilReady(() => isTaken(port));
  await child.stop();
  // The operating system closes its port a moment after the signal.
  for (let patience = 100; patience > 0 && (await isTaken(port)); patience--) await sleep(20);
  expect(await isTaken(port)).toBe(false);
});

test('if a child ends before it is ready, the error has its last output', async () => {
  const child = node('console.error("port in use"); process.exitCode = 1');
  await expect(child.untilReady(async () => false)).rejects.toThrow(/node ended before it was ready\.\s+port in use/);
});

test('if the program is killed, its children end too', async () => {
  const port = await freePort();
  const listener = `require("net").createServer().listen(${port}, "127.0.0.1")`;
  const script = `
    const { Child } = require('./toolkit/clients/process');
    new Child({
      name: 'listener', command: [process.execPath, '-e', ${JSON.stringify(listener)}],
      env: process.env, logFile: ${JSON.stringify(logFile)},
    });`;
  const cwd = resolve(__dirname, '../../..');
  const program = spawn(process.execPath, ['-r', 'tsx/cjs', '-e', script], { cwd, stdio: 'inherit' });
  for (let patience = 500; patience > 0 && !(await isTaken(port)); patience--) await sleep(20);
  expect(await isTaken(port)).toBe(true);
  program.kill('SIGKILL');
  for (let patience = 500; patience > 0 && (await isTaken(port)); patience--) await sleep(20);
  expect(await isTaken(port)).toBe(false);
});

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { HOME } from '../home';

const root = resolve(__dirname, '../..');

/** `strongroom` in a process of its own, answered as a person at its terminal would. */
export class Terminal {
  /** All that it printed, in order. */
  shown = '';
  private seen = 0;
  private readonly exitCode: Promise<number>;
  private readonly program: ChildProcessWithoutNullStreams;

  /** @param command Arguments of `strongroom`, or lines for a shell. */
  constructor(command: readonly string[] | string, env: NodeJS.ProcessEnv) {
    const [program, ...args] =
      typeof command === 'string' ? ['bash', '-c', command] : [process.execPath, join(root, 'cli/bin.js'), ...command];
    this.program = spawn(program!, args, {
      cwd: root,
      env: { PATH: process.env['PATH'], HOME, NO_COLOR: '1', ...env },
    });
    for (const stream of [this.program.stdout, this.program.stderr])
      stream.on('data', (printed) => {
        this.shown += printed;
      });
    this.exitCode = new Promise((resolve) => {
      this.program.once('close', (code) => resolve(code ?? 128)).once('error', () => resolve(127));
    });
  }

  /** Waits for a question, or something else that it shows. @returns what it printed since the last one, or since it was started. */
  async asks(question: string, seconds = 180): Promise<string> {
    const deadline = Date.now() + seconds * 1000;
    while (!this.shown.includes(question, this.seen)) {
      const ended = await Promise.race([this.exitCode, sleep(50)]);
      if (ended !== undefined && !this.shown.includes(question, this.seen))
        throw new Error(`it ended with ${ended} instead of asking '${question}': ${this.shown}`);
      if (Date.now() > deadline) throw new Error(`it does not ask '${question}': ${this.shown}`);
    }
    const printed = this.shown.slice(this.seen);
    this.seen = this.shown.length;
    return printed;
  }

  answer(line: string): void {
    this.program.stdin.write(`${line}\n`);
  }

  signal(signal: NodeJS.Signals): void {
    this.program.kill(signal);
  }

  /** @throws Error unless it ends with this code. @returns all that it printed */
  async ends(code: number): Promise<string> {
    const ended = await this.exitCode;
    if (ended !== code) throw new Error(`it ends with ${ended}, not ${code}: ${this.shown}`);
    return this.shown;
  }

  async close(): Promise<void> {
    this.program.kill('SIGKILL');
    // A program that a shell has started ends with its input.
    this.program.stdin.destroy();
    await this.exitCode;
  }
}

import { type ChildProcess, type StdioOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync, writeSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { PassThrough, type Writable } from 'node:stream';
import { setImmediate as printed, setTimeout as sleep } from 'node:timers/promises';
import { UserError } from '../../constructs/user-error';

/** Signal for an orderly stop. Processes that work on others take SIGINT, and are stopped before them. */
type StopSignal = 'SIGINT' | 'SIGTERM';

/** Exit codes by the signal that ended the program. */
const exitCodes = { SIGINT: 130, SIGTERM: 143, SIGHUP: 143 } as const;

/** Ignores signals until `work` is done. */
export async function withoutSignals<T>(work: () => Promise<T>): Promise<T> {
  const ignore = () => {};
  for (const signal of Object.keys(exitCodes)) process.on(signal, ignore);
  try {
    return await work();
  } finally {
    for (const signal of Object.keys(exitCodes)) process.off(signal, ignore);
  }
}

export interface ChildOptions {
  /** Name for messages. */
  readonly name: string;
  readonly command: readonly [string, ...string[]];
  readonly env: NodeJS.ProcessEnv;
  /** @default - the working directory of this process */
  readonly cwd?: string;
  /** @default - the user of this process */
  readonly uid?: number;
  readonly gid?: number;
  /** All output is appended to this file. */
  readonly logFile: string;
  /** @default 'SIGTERM' */
  readonly stopSignal?: StopSignal;
  /** Called with each line of output. */
  readonly onLine?: (line: string) => void;
  /** Also gets what `onLine` gets from standard error. */
  readonly onStderr?: (data: Buffer) => void;
}

/** A child process in its own process group. It ends with this process, even if this process is killed. */
export class Child {
  private static readonly running = new Set<Child>();
  private static readonly interruption = new AbortController();
  private static readonly held = new Set<Promise<unknown>>();
  /** 127 if the process could not be started, 128 if a signal ended it. */
  readonly exitCode: Promise<number>;
  private readonly child: ChildProcess;
  private readonly endSupervision: (() => void) | undefined;

  constructor(private readonly options: ChildOptions) {
    const { command, env, cwd, uid, gid, logFile, onLine } = options;
    if (Child.interruption.signal.aborted) {
      throw new UserError(`${options.name} was not started, because this program is being stopped.`);
    }
    const [program, ...args] = command;
    const log = openSync(logFile, 'a', 0o600);
    const output = onLine ? 'pipe' : log;
    const stdio: StdioOptions = ['ignore', output, output];
    this.child = spawn(program, args, { env, cwd, uid, gid, stdio, detached: true });
    this.exitCode = this.end(log);
    watchSignals();
    Child.running.add(this);
    if (this.child.pid) this.endSupervision = supervise(-this.child.pid, this.stopSignal);
  }

  private async end(log: number): Promise<number> {
    const output = new PassThrough().on('data', (data) => writeSync(log, data));
    const lines = createInterface({ input: output }).on('line', (line) => this.options.onLine?.(line));
    for (const stream of [this.child.stdout, this.child.stderr]) stream?.pipe(output, { end: false });
    if (this.options.onStderr) this.child.stderr?.on('data', this.options.onStderr);
    const code = await new Promise<number>((resolve) => {
      this.child.once('close', (exitCode) => resolve(exitCode ?? 128)).once('error', () => resolve(127));
    });
    output.end();
    await once(lines, 'close');
    // Processes that the child started and did not wait for.
    this.signal('SIGKILL');
    closeSync(log);
    Child.running.delete(this);
    this.endSupervision?.();
    return code;
  }

  /** Stops the process group; kills it after 30 seconds. */
  async stop(): Promise<void> {
    this.signal(this.stopSignal);
    const killer = setTimeout(() => this.signal('SIGKILL'), 30_000);
    await this.exitCode;
    clearTimeout(killer);
  }

  async kill(): Promise<void> {
    this.signal('SIGKILL');
    await this.exitCode;
  }

  /**
   * Waits until `ready` returns true. If it throws, the process is not ready yet.
   *
   * @throws UserError with the last lines of the log if the process ends, or is not ready in time.
   */
  async untilReady(ready: () => Promise<boolean>, seconds = 30): Promise<void> {
    const deadline = Date.now() + seconds * 1000;
    while (!(await ready().catch(() => false))) {
      const { name } = this.options;
      if (!Child.running.has(this)) throw new UserError(`${name} ended before it was ready.\n${this.logTail()}`);
      if (Date.now() > deadline) throw new UserError(`${name} was not ready after ${seconds} s.\n${this.logTail()}`);
      await sleep(50);
    }
  }

  private get stopSignal(): StopSignal {
    return this.options.stopSignal ?? 'SIGTERM';
  }

  private logTail(): string {
    const { logFile } = this.options;
    return [...readFileSync(logFile, 'utf8').trim().split('\n').slice(-5), `(${logFile})`].join('\n');
  }

  /** Sends a signal to the whole process group, unless it has ended. */
  signal(signal: NodeJS.Signals): void {
    if (!Child.running.has(this) || !this.child.pid) return;
    try {
      process.kill(-this.child.pid, signal);
    } catch {
      // The group ended between the check and the call.
    }
  }

  /** Stops all children in order, and prevents new ones. */
  static async stopAll(): Promise<void> {
    Child.interruption.abort(new UserError('This program is being stopped.'));
    for (const round of ['SIGINT', 'SIGTERM']) {
      await Promise.all([...Child.running].map((child) => child.stopSignal === round && child.stop()));
    }
    await Promise.allSettled(Child.held);
  }

  /** Delays the end of this program on a signal until `work` is done. Its children are stopped first, and `work` gets an abort signal. */
  static async hold<T>(work: (interrupted: AbortSignal) => Promise<T>): Promise<T> {
    watchSignals();
    const outcome = withoutSignals(() => work(Child.interruption.signal));
    Child.held.add(outcome);
    return outcome.finally(() => Child.held.delete(outcome));
  }

  /** For the `exit` event, in which nothing can be awaited. */
  static killAll(): void {
    for (const child of Child.running) child.signal('SIGKILL');
  }
}

/**
 * Stops another process after this one was killed, when it can no longer do so itself. A shell waits for the end of this process.
 *
 * @param target ID of a process, or the negative ID of a process group.
 * @returns a function that ends the supervision
 */
export function supervise(target: number, stopSignal: NodeJS.Signals): () => void {
  const script =
    'cat; kill -s "$1" -- "$2"; n=0; while kill -s 0 -- "$2"; do [ $((n += 1)) -gt 30 ] && { kill -s KILL -- "$2"; exit; }; sleep 1; done';
  const args = ['-c', script, 'supervisor', stopSignal.slice(3), String(target)];
  const shell = spawn('sh', args, { stdio: ['pipe', 'ignore', 'ignore'], detached: true });
  shell.on('error', () => {}).unref();
  // The pipe must not keep this process running.
  (shell.stdin as Writable & { unref(): void }).unref();
  return () => void shell.kill('SIGKILL');
}

let watching = false;

// biome-ignore-start lint/plugin: a signal ends the whole process, not one operation.
function watchSignals(): void {
  if (watching) return;
  watching = true;
  process.once('exit', Child.killAll);
  for (const [signal, exitCode] of Object.entries(exitCodes)) {
    process.once(signal, async () => {
      // Set first, because the program itself may exit when its children have ended.
      process.exitCode = exitCode;
      console.error('Stopping');
      await Child.stopAll();
      // Lets the program print its last message.
      await printed();
      process.exit(exitCode);
    });
  }
}
// biome-ignore-end lint/plugin: see above.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { Child, supervise } from '../clients/process';
import type { Caller } from '../context';

/**
 * Runs a command with the streams of this process. It ends with this process, even if this process is killed.
 *
 * @param command Empty for the user's shell.
 * @returns its exit code, as a shell reports it
 */
export function runCommand({ identity, io }: Caller, command: readonly string[]): Promise<number> {
  const [program = identity.variables['SHELL'] || 'sh', ...args] = command;
  // An interactive shell ignores SIGTERM.
  const stopSignal = command.length === 0 ? 'SIGHUP' : 'SIGTERM';
  // A group of its own includes the command's children, but has no terminal.
  const detached = !io.isInteractive;
  return Child.hold(async (interrupted) => {
    interrupted.throwIfAborted();
    const child = spawn(program, args, { env: identity.variables, stdio: 'inherit', detached });
    if (!child.pid) {
      io.info(`The command did not start: ${(await once(child, 'error'))[0].message}`);
      return 127;
    }
    const target = detached ? -child.pid : child.pid;
    const endSupervision = supervise(target, stopSignal);
    const stop = (): void => {
      send(target, stopSignal);
      setTimeout(() => send(target, 'SIGKILL'), 10_000).unref();
    };
    interrupted.addEventListener('abort', stop);
    const [code, signal] = await once(child, 'exit');
    interrupted.removeEventListener('abort', stop);
    if (detached) send(target, stopSignal);
    endSupervision();
    return code ?? 128 + constants.signals[signal as NodeJS.Signals];
  });
}

function send(target: number, signal: NodeJS.Signals): void {
  try {
    process.kill(target, signal);
  } catch {
    // It has ended.
  }
}

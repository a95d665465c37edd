import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { accessSync, constants } from 'node:fs';
import { delimiter, resolve } from 'node:path';
import { UserError } from '../../constructs/user-error';
import type { Context } from '../context';
import { setting } from '../machine';
import { logFolderOf } from '../paths';
import { writeConfiguration } from './terraform-installation';

/** Path of a program. @throws UserError if there is none: nobody should log in for nothing. */
export function findProgram(name: string): string {
  const folders = name.includes('/') ? ['.'] : (setting('PATH') ?? '').split(delimiter);
  for (const folder of folders) {
    const path = resolve(folder, name);
    try {
      accessSync(path, constants.X_OK);
      return path;
    } catch {
      // The next folder may have it.
    }
  }
  throw new UserError(name.includes('/') ? `'${name}' is not a program.` : `There is no program '${name}' on PATH.`);
}

/**
 * Runs a program at this terminal.
 *
 * @param token For `VAULT_TOKEN`. @default - the program gets none
 * @returns its exit code, 127 if it did not start, 128 after a signal
 */
export async function runWithToken(
  { project, identity, io }: Context,
  program: string,
  args: readonly string[],
  token?: string,
): Promise<number> {
  // If the command is Terraform, it installs no provider that only a state names, which would get the token.
  const env = {
    ...identity.variables,
    TF_CLI_CONFIG_FILE: writeConfiguration(logFolderOf(project)),
    VAULT_TOKEN: token,
  };
  const child = spawn(program, args, { env, stdio: 'inherit' });
  // The terminal sends SIGINT to the program too. Other signals reach only this process.
  const forward = (signal: NodeJS.Signals) => child.kill(signal);
  process.on('SIGTERM', forward).on('SIGHUP', forward);
  return once(child, 'close')
    .then(([code]) => code ?? 128)
    .catch(({ message }: Error) => {
      io.info(`The command did not start: ${message}`);
      return 127;
    })
    .finally(() => process.off('SIGTERM', forward).off('SIGHUP', forward));
}

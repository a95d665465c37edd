import { execFile } from 'node:child_process';
import { chownSync, copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { UserError } from '../../../constructs/user-error';
import { setting } from '../../machine';
import { output } from '../../toolchain/tool';
import { temporaryFolder } from './temporary-folder';

export interface DatabaseServerOptions {
  /** Name or address where it listens, as in its certificate. @default '127.0.0.1' */
  readonly host?: string;
  readonly port: number;
  /** Files of its certificate. @default - it has no TLS */
  readonly tls?: { readonly certificate: string; readonly key: string };
  /** File with the authority that issued its certificate. @default - none */
  readonly ca?: string;
  /** Gets a folder with its data, which other users must be able to enter. @default - the folder for temporary files */
  readonly folder?: string;
  readonly logFile: string;
}

export interface DatabaseUser {
  readonly username: string;
  readonly password: string;
}

export interface Account {
  readonly uid: number;
  readonly gid: number;
}

/** Returns a user for servers that refuse to run as root, or undefined if this process is not root. */
export async function unprivileged(): Promise<Account | undefined> {
  if (process.getuid?.() !== 0) return undefined;
  for (const name of ['postgres', 'mysql', 'nobody']) {
    const [uid, gid] = [await output('id', '-u', name), await output('id', '-g', name)];
    if (uid && gid) return { uid: Number(uid), gid: Number(gid) };
  }
  throw new UserError('Database servers refuse to run as root, and this machine has no other user.');
}

/** Creates the folder of a server, with its certificate. */
export function serverFolder(
  name: string,
  { tls, ca, folder: parent }: DatabaseServerOptions,
  account: Account | undefined,
): string {
  const folder = temporaryFolder(name, parent);
  for (const [file, from] of Object.entries({ 'ca.crt': ca, 'tls.crt': tls?.certificate, 'tls.key': tls?.key })) {
    if (!from) continue;
    copyFileSync(from, join(folder, file));
    if (account) chownSync(join(folder, file), account.uid, account.gid);
  }
  if (account) chownSync(folder, account.uid, account.gid);
  return folder;
}

/**
 * Runs a client, and returns its output.
 *
 * @param input Standard input. Passwords in it are in no list of processes.
 * @throws UserError with the error output of the client.
 */
export async function ask(command: readonly string[], env: NodeJS.ProcessEnv, input = ''): Promise<string> {
  const [program, ...args] = command;
  const asked = promisify(execFile)(program!, args, { env: { ...serverVariables(), ...env }, timeout: 30_000 });
  // A client that ends without reading its input reports the reason in its output.
  asked.child.stdin?.on('error', () => {}).end(input);
  const { stdout, stderr } = await asked.catch((error) => {
    throw new UserError(String(error.stderr || error.message).trim());
  });
  if (/^ERROR/m.test(stderr)) throw new UserError(stderr.trim());
  return stdout.trim();
}

/** All variables of a server or its client. Others, such as `PGHOSTADDR`, could lead to a real server. */
export function serverVariables(): NodeJS.ProcessEnv {
  return { PATH: setting('PATH'), LC_ALL: 'C' };
}

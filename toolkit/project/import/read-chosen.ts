import { denial, type LiveMount, type VaultContents } from '../../../checks/access/live/contents';
import { shown } from '../../../constructs/explain';
import { suggestion } from '../../../constructs/suggestion';
import { UserError } from '../../../constructs/user-error';
import type { Status } from '../../io';
import type { LiveVault } from '../../review/live/connection';
import { readVault } from '../../review/live/read-vault';
import { Reader } from '../../review/live/reader';
import { printable } from '../../text';
import type { Chosen } from './choose';
import { type LiveEngine, readEngine } from './read-engine';

const builtIn = /^(sys|identity|cubbyhole|auth\/token|auth)$/;

/** Returns each path once, without slashes at its ends. @throws UserError for a mount that every Vault has. */
export function mountPaths(given: readonly string[]): readonly string[] {
  const paths = [...new Set(given.map((path) => path.replace(/^\/+|\/+$/g, '')))];
  const own = paths.find((path) => builtIn.test(path));
  if (own === undefined) return paths;
  throw new UserError(
    `mount: '${own}' is part of Vault itself. Name secrets engines and auth methods, for example shop auth/approle.`,
  );
}

/**
 * Reads one namespace of Vault, and the contents of the chosen engines. Paths that the token may not read are part of the result.
 *
 * @throws UserError if Vault does not have one of the mounts, or fails to list the mounts and policies.
 */
export async function readChosen(
  live: LiveVault,
  paths: readonly string[],
  withSecrets: boolean,
  onProgress: Status,
): Promise<{ readonly vault: VaultContents; readonly chosen: Chosen }> {
  const vault = await readVault({ ...live, hasNamespaces: false }, onProgress);
  const tables = vault.unreadable.filter(({ path }) => /^sys\/(mounts|auth|policies\/acl\/)$/.test(path));
  const failed = tables.find(({ reason }) => reason !== denial);
  if (failed) throw new UserError(`Cannot read ${failed.path} of ${live.vault.address}: ${printable(failed.reason)}`);
  const isListed = (mount: string) =>
    !tables.some(({ path }) => path === (mount.startsWith('auth/') ? 'sys/auth' : 'sys/mounts'));
  const ofAuth = ({ path }: LiveMount) => `auth/${path}`;
  const known = [...vault.mounts.map(({ path }) => path), ...vault.auths.map(ofAuth)].filter(
    (one) => !builtIn.test(one),
  );
  const unknown = paths.find((path) => isListed(path) && !known.includes(path));
  if (unknown !== undefined) {
    const advice = known.includes(`auth/${unknown}`) ? `Did you mean auth/${unknown}?` : suggestion(unknown, known);
    throw new UserError(`mount: Vault at ${live.vault.address} has no mount ${shown(unknown)}. ${printable(advice)}`);
  }
  const reader = new Reader(live.vault, live.pace, onProgress);
  const engines: LiveEngine[] = [];
  for (const mount of vault.mounts.filter(({ path }) => paths.includes(path)))
    engines.push(await readEngine(reader, mount, withSecrets, onProgress));
  return {
    vault: { ...vault, unreadable: [...vault.unreadable, ...reader.unreadable] },
    chosen: { engines, auths: vault.auths.filter((one) => paths.includes(ofAuth(one))) },
  };
}

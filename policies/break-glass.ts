import type { Construct } from 'constructs';
import type { Principal } from '../constructs/vault/principal';
import { inEngines, type MountFolders } from './mounts';
import { principalWith } from './path-rules';
import { readsEngines, readsMetadata } from './reads-configuration';
import { writesEngines } from './writes-engines';

const EVERYTHING = ['create', 'read', 'update', 'delete', 'list', 'sudo'] as const;

/**
 * Repairs Vault when the pipeline cannot. A login lasts minutes. Each use of this policy is in the audit log, but raises no alert.
 *
 * It can plan and apply every stack, and delete what CI cannot: mounts, auth methods, audit devices, secrets, keys, issuers and database
 * connections.
 *
 * It can start the generation of a root token, which since Vault 2.0 requires a token. The holders of recovery shares must complete it.
 *
 * The policy has no access to secrets. It could give itself access, because it can write policies.
 */
export function breakGlass(scope: Construct, folders: MountFolders): Principal {
  const principal = principalWith(
    scope,
    'break-glass',
    { 'sys/*': EVERYTHING, 'auth/*': EVERYTHING, 'identity/*': EVERYTHING },
    readsEngines(folders),
    readsMetadata(folders),
    writesEngines(folders),
    inEngines(folders, {
      'config/+': ['delete'],
      'metadata/*': ['delete'],
      'keys/+': ['delete'],
      'issuer/+': ['delete'],
      'key/+': ['delete'],
      // After a restore, Vault has old passwords of static roles. `list` is there as for `rotate-root/+`.
      'rotate-role/+': ['update', 'list'],
    }),
  );
  // `sys/raw` returns secrets as Vault stores them, if a server ever enables it.
  for (const path of ['sys/raw', 'sys/raw/*']) principal.deny(scope, path);
  return principal;
}

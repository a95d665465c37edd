import type { Construct } from 'constructs';
import type { Principal } from '../constructs/vault/principal';
import { inEngines, type MountAccess } from './mounts';
import { principalWith } from './path-rules';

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
export function breakGlass(scope: Construct, mounts: MountAccess): Principal {
  const principal = principalWith(scope, 'break-glass', {
    'sys/*': EVERYTHING,
    'auth/*': EVERYTHING,
    'identity/*': EVERYTHING,
  });
  mounts.grantForTerraform(
    principal,
    inEngines('read'),
    inEngines('metadata'),
    inEngines('write'),
    inEngines('repair'),
  );
  // `sys/raw` returns secrets as Vault stores them, if a server ever enables it.
  for (const path of ['sys/raw', 'sys/raw/*']) principal.deny(scope, path);
  return principal;
}

import type { Construct } from 'constructs';
import type { PathRules } from '../constructs/vault/internal/kinds/paths';
import type { Principal } from '../constructs/vault/principal';
import { inEngines, type MountAccess, writesAuthMethods } from './mounts';
import { principalWith } from './path-rules';
import { readsConfiguration, readsMounts } from './reads-configuration';
import { runsTerraform } from './runs-terraform';

/**
 * Applies every stack: creates and changes everything that Terraform manages.
 *
 * It cannot delete what would be lost forever: mounts, auth methods, audit devices, secrets, keys, issuers, and database connections,
 * because only Vault has their rotated passwords. To delete them, use {@link breakGlass}.
 *
 * It could give itself any access, because it can write policies. So it only applies reviewed changes.
 *
 * @param ownsServer Whether it also configures audit devices, quotas, Raft and headers. @default true
 */
export function ciApply(scope: Construct, mounts: MountAccess, ownsServer = true): Principal {
  const principal = principalWith(scope, 'ci-apply', readsConfiguration, ownsServer ? writes : withoutServer(writes));
  mounts.grantForTerraform(principal, ...readsMounts, inEngines('metadata'), inEngines('write'), writesAuthMethods);
  runsTerraform(principal);
  return principal;
}

const withoutServer = (rules: PathRules): PathRules =>
  Object.fromEntries(Object.entries(rules).filter(([path]) => !/^sys\/(audit|config|quotas|storage)\//.test(path)));

const writes: PathRules = {
  'sys/mounts/*': ['update'],
  'sys/mounts/auth/*': ['update'],
  'sys/auth/*': ['update'],
  'sys/audit/*': ['update', 'sudo'],
  'sys/policies/acl/*': ['update', 'delete'],
  'sys/policies/password/*': ['update', 'delete'],
  'sys/quotas/config': ['update'],
  'sys/quotas/rate-limit/*': ['update', 'delete'],
  'sys/storage/raft/autopilot/configuration': ['update'],
  'sys/config/auditing/request-headers/*': ['read', 'list', 'update', 'delete', 'sudo'],
  'sys/config/ui/headers/*': ['read', 'list', 'update', 'delete', 'sudo'],
  'identity/group': ['update'],
  'identity/group/id/*': ['update', 'delete'],
  'identity/group-alias': ['update'],
  'identity/group-alias/id/*': ['update', 'delete'],
  'identity/entity': ['update'],
  'identity/entity/id/*': ['update', 'delete'],
  'identity/entity-alias': ['update'],
  'identity/entity-alias/id/*': ['update', 'delete'],
};

import type { Construct } from 'constructs';
import { complianceJobName } from '../constructs/compliance/compliance-job';
import type { Principal } from '../constructs/vault/principal';
import { inEngines, type MountAccess, type MountRules, readsRoles } from './mounts';
import { principalWith } from './path-rules';

/** The job reads only declared secrets, so it lists none. */
const readsMetadata: MountRules = (mount) =>
  Object.fromEntries(Object.keys(inEngines('metadata')(mount)).map((path) => [path, ['read']]));

/** The daily compliance job. It reads what checks/compliance compares, and no secret values. */
export function compliance(scope: Construct, mounts: MountAccess): Principal {
  const principal = principalWith(scope, complianceJobName, {
    'sys/audit': ['read', 'sudo'],
    'sys/auth': ['read'],
    'sys/config/state/sanitized': ['read'],
    'sys/policies/acl': ['list'],
    'sys/policies/acl/*': ['read', 'list'],
    'auth/token/roles': ['list'],
  });
  mounts.grant(principal, readsRoles, readsMetadata, inEngines('fieldNames'));
  return principal;
}

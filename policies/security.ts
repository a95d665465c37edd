import type { Construct } from 'constructs';
import type { Principal } from '../constructs/vault/principal';
import { inEngines, type MountAccess, readsAuthSettings, readsRoles } from './mounts';
import { principalWith } from './path-rules';
import { readsAccess, readsHealth } from './reads-configuration';

/** Reads all permissions, and revokes leases and tokens in an incident. Reads no secret values. */
export function security(scope: Construct, mounts: MountAccess): Principal {
  const principal = principalWith(scope, 'security', readsHealth, readsAccess, {
    'sys/leases/lookup': ['update'],
    'sys/leases/lookup/*': ['list', 'sudo'],
    'sys/leases/revoke': ['update'],
    'sys/leases/revoke/*': ['update'],
    'sys/leases/revoke-prefix/*': ['update', 'sudo'],
    'auth/token/accessors': ['list', 'sudo'],
    'auth/token/lookup-accessor': ['update'],
    'auth/token/revoke-accessor': ['update'],
    'sys/locked-users': ['read'],
  });
  mounts.grant(principal, readsRoles, readsAuthSettings, inEngines('metadata'));
  return principal;
}

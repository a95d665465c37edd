import type { Construct } from 'constructs';
import type { Principal } from '../constructs/vault/principal';
import type { MountAccess } from './mounts';
import { principalWith } from './path-rules';
import { readsConfiguration, readsHealth, readsMounts } from './reads-configuration';

/**
 * Administers the server, without access to secrets. Settings that could give such access (policies, roles, mounts, identities, tokens
 * for others) change only with a reviewed pull request, or with {@link breakGlass}.
 */
export function admin(scope: Construct, mounts: MountAccess): Principal {
  const principal = principalWith(scope, 'admin', readsHealth, readsConfiguration, {
    'sys/leases': ['read', 'sudo'],
    'sys/leases/count': ['read'],
    'sys/leases/lookup': ['update'],
    'sys/leases/lookup/*': ['list', 'sudo'],
    'sys/leases/revoke': ['update'],
    'sys/leases/revoke-prefix/*': ['update', 'sudo'],
    'sys/leases/revoke-force/*': ['update', 'sudo'],
    'sys/leases/tidy': ['update'],
    'auth/token/tidy': ['update'],
    'sys/quotas/config': ['read', 'update'],
    'sys/quotas/rate-limit/*': ['read', 'update', 'delete'],
    'sys/locked-users': ['read'],
    'sys/locked-users/*': ['update'],
    'sys/storage/raft/autopilot/configuration': ['read', 'update'],
    'sys/storage/raft/remove-peer': ['update'],
    'sys/step-down': ['update', 'sudo'],
    'sys/seal': ['update', 'sudo'],
    'sys/rotate': ['update', 'sudo'],
    'sys/rotate/config': ['read', 'update'],
    'sys/key-status': ['read'],
    'sys/loggers': ['read', 'update', 'delete'],
    'sys/loggers/*': ['read', 'update', 'delete'],
    'sys/host-info': ['read'],
    'sys/in-flight-req': ['read'],
    'sys/version-history': ['list'],
    'sys/internal/counters/*': ['read'],
  });
  mounts.grant(principal, ...readsMounts);
  return principal;
}

import type { Construct } from 'constructs';
import type { Principal } from '../constructs/vault/principal';
import type { MountFolders } from './mounts';
import { principalWith } from './path-rules';
import { readsAccess, readsHealth, readsMetadata } from './reads-configuration';

/** Reads all permissions, and revokes leases and tokens in an incident. Reads no secret values. */
export function security(scope: Construct, folders: MountFolders): Principal {
  return principalWith(scope, 'security', readsHealth, readsAccess(folders), readsMetadata(folders), {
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
}

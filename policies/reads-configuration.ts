import type { PathRules } from '../constructs/vault/internal/kinds/paths';
import { inEngines, type MountRules, readsAuthSettings, readsRoles } from './mounts';

/** Reads the health of Vault. */
export const readsHealth: PathRules = {
  'sys/health': ['read'],
  'sys/seal-status': ['read'],
  'sys/ha-status': ['read'],
  'sys/metrics': ['read'],
  'sys/storage/raft/autopilot/state': ['read'],
};

/** Reads who can log in, and with which permissions. */
export const readsAccess: PathRules = {
  'sys/policies/acl': ['read', 'list'],
  'sys/policies/acl/*': ['read', 'list'],
  'sys/auth': ['read'],
  'sys/auth/*': ['read', 'sudo'],
  'auth/token/roles': ['list'],
  'sys/audit': ['read', 'sudo'],
  ...Object.fromEntries(
    ['group', 'group-alias', 'entity', 'entity-alias'].flatMap((kind) => [
      [`identity/${kind}/id`, ['list']],
      [`identity/${kind}/id/*`, ['read']],
    ]),
  ),
  'identity/group/name': ['list'],
  'identity/group/name/*': ['read'],
  'identity/entity/name': ['list'],
  'identity/entity/name/*': ['read'],
};

/** Reads everything that this program configures outside mounts. */
export const readsConfiguration: PathRules = {
  ...readsAccess,
  'sys/mounts': ['read'],
  'sys/mounts/*': ['read'],
  'sys/mounts/auth/*': ['read', 'sudo'],
  'sys/policies/password': ['list'],
  'sys/policies/password/*': ['read'],
  'sys/quotas/config': ['read'],
  'sys/quotas/rate-limit': ['list'],
  'sys/quotas/rate-limit/*': ['read'],
  'sys/storage/raft/configuration': ['read'],
  'sys/storage/raft/autopilot/configuration': ['read'],
  'sys/config/*': ['read', 'list', 'sudo'],
};

/** Reads what this program configures inside mounts. They do not return the secrets in their configuration. */
export const readsMounts: readonly MountRules[] = [readsRoles, readsAuthSettings, inEngines('read')];

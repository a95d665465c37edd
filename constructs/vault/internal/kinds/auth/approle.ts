import type { AuthKind } from '../kind';
import { unchanged } from '../local';
import { update, write } from '../paths';
import { attachPolicies, loginRole } from '../roles';

export const approleAuth: AuthKind = {
  type: 'approle',
  isLocal: true,
  label: 'AppRole',
  roleFolders: ['role'],
  settings: [],
  alsoRead: { 'role/+/role-id': ['read'] },
  alias: 'role',
  defaultPath: 'approle',
  resources: {
    vault_approle_auth_backend_login: { storesSecret: true },
    vault_approle_auth_backend_role: { ...loginRole, analysed: true, local: unchanged },
    vault_approle_auth_backend_role_secret_id: { storesSecret: true },
  },
  escalations: {
    [attachPolicies]: [...write('role/+'), ...update('role/+/policies', 'role/+/token-policies')],
    'generate secret IDs, then log in with the role': update('role/+/secret-id', 'role/+/custom-secret-id'),
  },
};

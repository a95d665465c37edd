import type { AuthKind } from '../kind';
import { loginRole } from '../roles';

export const gcpAuth: AuthKind = {
  type: 'gcp',
  roleFolders: ['role'],
  defaultPath: 'gcp',
  mountedBy: {
    vault_gcp_auth_backend: {},
  },
  resources: {
    vault_gcp_auth_backend_role: {
      ...loginRole,
      name: 'role',
      // The data source of this type has the name in `role_name`.
      identity: (read) => `auth/${read('backend', 'gcp')}/role/${read(['role', 'role_name'])}`,
    },
  },
};

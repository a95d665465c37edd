import type { AuthKind } from '../kind';
import { loginRole } from '../roles';

export const cfAuth: AuthKind = {
  type: 'cf',
  otherTypes: ['pcf'],
  roleFolders: ['roles'],
  mountArgument: 'mount',
  resources: {
    vault_cf_auth_backend_config: { path: 'config', setsPermissions: true },
    // Deployed addresses follow from this identity, although it can differ from the path in Vault.
    vault_cf_auth_backend_role: {
      ...loginRole,
      path: 'roles',
      name: 'name',
      identity: (read) => `auth/${read([], 'cf')}/role/${read('name')}`,
    },
  },
};

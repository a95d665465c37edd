import type { AuthKind } from '../kind';
import { loginRole } from '../roles';

export const spiffeAuth: AuthKind = {
  type: 'spiffe',
  enterprise: true,
  roleFolders: ['role'],
  mountArgument: 'mount',
  resources: {
    vault_spiffe_auth_backend_config: { path: 'config', setsPermissions: true },
    // Deployed addresses follow from this identity, although it can differ from the path in Vault.
    vault_spiffe_auth_backend_role: {
      ...loginRole,
      name: 'name',
      identity: (read) => `auth/${read([], 'spiffe')}/role/${read('name')}`,
    },
  },
};

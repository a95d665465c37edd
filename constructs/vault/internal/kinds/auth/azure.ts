import type { AuthKind } from '../kind';
import { loginRole } from '../roles';

export const azureAuth: AuthKind = {
  type: 'azure',
  roleFolders: ['role'],
  reportsGroups: true,
  defaultPath: 'azure',
  resources: {
    vault_azure_auth_backend_config: { path: 'config', setsPermissions: true },
    vault_azure_auth_backend_role: { ...loginRole, name: 'role' },
  },
};

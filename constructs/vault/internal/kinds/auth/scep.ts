import type { AuthKind } from '../kind';
import { loginRole } from '../roles';

export const scepAuth: AuthKind = {
  type: 'scep',
  enterprise: true,
  roleFolders: ['role'],
  settings: [],
  defaultPath: 'scep',
  resources: {
    vault_scep_auth_backend_role: { ...loginRole, name: 'name' },
  },
};

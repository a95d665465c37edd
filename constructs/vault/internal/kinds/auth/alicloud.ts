import type { AuthKind } from '../kind';
import { loginRole } from '../roles';

export const alicloudAuth: AuthKind = {
  type: 'alicloud',
  roleFolders: ['role'],
  settings: [],
  defaultPath: 'alicloud',
  resources: {
    vault_alicloud_auth_backend_role: { ...loginRole, name: 'role' },
  },
};

import type { AuthKind } from '../kind';
import { loginRole } from '../roles';

export const ociAuth: AuthKind = {
  type: 'oci',
  roleFolders: ['role'],
  defaultPath: 'oci',
  mountedBy: {
    vault_oci_auth_backend: {},
  },
  resources: {
    vault_oci_auth_backend_role: { ...loginRole, name: 'name' },
  },
};

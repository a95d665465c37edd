import type { AuthKind } from '../kind';
import { loginRole } from '../roles';

export const samlAuth: AuthKind = {
  type: 'saml',
  enterprise: true,
  label: 'SAML',
  usedBy: 'People',
  roleFolders: ['role'],
  mountArgument: 'path',
  defaultPath: 'saml',
  mountedBy: {
    vault_saml_auth_backend: {},
  },
  resources: {
    vault_saml_auth_backend_role: { ...loginRole, name: 'name' },
  },
};

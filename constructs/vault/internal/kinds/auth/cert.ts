import type { AuthKind } from '../kind';
import { write } from '../paths';
import { attachPolicies, loginRole } from '../roles';

export const certAuth: AuthKind = {
  type: 'cert',
  label: 'Certificate',
  roleFolders: ['certs'],
  defaultPath: 'cert',
  resources: {
    vault_cert_auth_backend_role: { ...loginRole, path: 'certs', name: 'name' },
  },
  escalations: { [attachPolicies]: write('certs/+') },
};

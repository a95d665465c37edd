import type { EngineKind } from '../kind';
import { staticRole } from '../roles';

export const ldap: EngineKind = {
  type: 'ldap',
  otherTypes: ['openldap'],
  mountArgument: 'mount',
  defaultPath: 'ldap',
  mountedBy: {
    vault_ldap_secret_backend: {},
  },
  resources: {
    vault_ldap_secret_backend_dynamic_role: { path: 'role', name: 'role_name', noun: 'role', setsPermissions: true },
    vault_ldap_secret_backend_library_set: {},
    vault_ldap_secret_backend_static_role: { ...staticRole, path: 'static-role', name: 'role_name' },
  },
};

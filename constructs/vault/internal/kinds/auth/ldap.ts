import type { AuthKind } from '../kind';

export const ldapAuth: AuthKind = {
  type: 'ldap',
  label: 'LDAP',
  usedBy: 'People',
  roleFolders: ['groups', 'users'],
  hasNestedNames: true,
  policiesField: 'policies',
  alias: 'directory member',
  reportedSetting: 'config',
  defaultPath: 'ldap',
  mountedBy: {
    vault_ldap_auth_backend: {},
  },
  resources: {
    vault_ldap_auth_backend_group: {
      path: 'groups',
      name: 'groupname',
      noun: 'group',
      analysed: true,
      overwrites: true,
    },
    vault_ldap_auth_backend_user: { path: 'users', name: 'username', noun: 'user', overwrites: true },
  },
};

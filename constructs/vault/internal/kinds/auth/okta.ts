import type { AuthKind } from '../kind';

export const oktaAuth: AuthKind = {
  type: 'okta',
  label: 'Okta',
  usedBy: 'People',
  roleFolders: ['groups', 'users'],
  hasNestedNames: true,
  policiesField: 'policies',
  alias: 'directory member',
  reportedSetting: 'config',
  mountArgument: 'path',
  defaultPath: 'okta',
  mountedBy: {
    vault_okta_auth_backend: {
      inline: { group: 'vault_okta_auth_backend_group', user: 'vault_okta_auth_backend_user' },
    },
  },
  resources: {
    vault_okta_auth_backend_group: { path: 'groups', name: 'group_name', noun: 'group', analysed: true },
    vault_okta_auth_backend_user: { path: 'users', name: 'username', noun: 'user' },
  },
};

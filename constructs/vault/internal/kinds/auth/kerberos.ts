import type { AuthKind } from '../kind';

export const kerberosAuth: AuthKind = {
  type: 'kerberos',
  label: 'Kerberos',
  usedBy: 'People',
  roleFolders: ['groups'],
  hasNestedNames: true,
  policiesField: 'policies',
  alias: 'directory member',
  settings: ['config', 'config/ldap'],
  reportedSetting: 'config/ldap',
};

import type { AuthKind } from '../kind';
import { update, write } from '../paths';
import { attachPolicies } from '../roles';

export const userpassAuth: AuthKind = {
  type: 'userpass',
  isLocal: true,
  label: 'Password',
  usedBy: 'People',
  roleFolders: ['users'],
  settings: [],
  alias: 'user',
  escalations: {
    [attachPolicies]: [...write('users/+'), ...update('users/+/policies')],
    'set the password of a user, then log in as that user': update('users/+/password'),
  },
};

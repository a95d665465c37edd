import type { AuthKind } from '../kind';
import { unchanged } from '../local';
import { update, write } from '../paths';
import { loginRole } from '../roles';

export const tokenAuth: AuthKind = {
  type: 'token',
  label: 'Token role',
  roleFolders: ['roles'],
  policiesField: 'allowed_policies',
  settings: [],
  alias: 'choice of the caller',
  mountArgument: '',
  defaultPath: 'token',
  resources: {
    vault_token_auth_backend_role: {
      ...loginRole,
      path: 'roles',
      identity: (read) => `auth/token/roles/${read('role_name')}`,
      noun: 'token role',
      local: unchanged,
    },
  },
  escalations: {
    'create tokens with any policy': update('create', 'create-orphan').map((endpoint) => ({ ...endpoint, sudo: true })),
    'create tokens that outlive its own': update('create-orphan'),
    'create tokens with the policies of a token role': update('create/+'),
    'change the policies of a token role': write('roles/+'),
  },
};

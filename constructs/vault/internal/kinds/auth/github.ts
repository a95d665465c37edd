import type { AuthKind } from '../kind';
import { unchanged } from '../local';
import { update, write } from '../paths';
import { attachPolicies, replaceIdentityProvider } from '../roles';

export const githubAuth: AuthKind = {
  type: 'github',
  isLocal: true,
  label: 'GitHub',
  usedBy: 'People',
  roleFolders: ['map/teams', 'map/users'],
  policiesField: 'value',
  alias: 'directory member',
  everyone: 'default',
  reportedSetting: 'config',
  defaultPath: 'github',
  mountedBy: {
    vault_github_auth_backend: {
      calls: ({ path = 'github', base_url = 'api.github.com' }) => [
        { address: base_url, purpose: `logins at auth/${path}` },
      ],
      local: (config, { deadEnd }) => ({
        config: {
          // Without an ID, Vault asks GitHub for it.
          ...config,
          organization_id: config['organization_id'] || 1,
          base_url: `${deadEnd}/`,
        },
      }),
    },
  },
  resources: {
    vault_github_team: { path: 'map/teams', name: 'team', noun: 'team', analysed: true, local: unchanged },
    vault_github_user: { path: 'map/users', name: 'user', noun: 'user', analysed: true, local: unchanged },
  },
  escalations: { [attachPolicies]: update('map/teams/+', 'map/users/+'), [replaceIdentityProvider]: write('config') },
};

import { loginsOf } from '../../../checks/access/logins';
import type { Block } from '../../../synth/terraform-json';
import { inside } from './sample-stacks';

test.each<[string, Readonly<Record<string, readonly Block[]>>, readonly string[]]>([
  [
    'GitHub',
    {
      vault_github_auth_backend: [{ organization: 'acme', token_policies: ['All'] }],
      vault_github_team: [{ team: 'ops', policies: ['ops'] }],
    },
    ['auth/github (organization acme): all', 'auth/github/map/teams/ops (): all ops'],
  ],
  ['GitHub without policies', { vault_github_auth_backend: [{ organization: 'acme', token_policies: [] }] }, []],
  [
    'LDAP',
    {
      vault_ldap_auth_backend: [{ path: 'corp', url: 'ldaps://corp.test', token_policies: ['all'] }],
      vault_ldap_auth_backend_group: [{ backend: 'corp', groupname: 'ops', policies: ['ops'] }],
    },
    ['auth/corp (url ldaps://corp.test): all', 'auth/corp/groups/ops (): all ops'],
  ],
  [
    'Okta',
    {
      vault_okta_auth_backend: [
        { org_name: 'acme', token_policies: ['all'], user: [{ username: 'kim', policies: ['ops'] }] },
      ],
    },
    ['auth/okta (org_name acme): all', 'auth/okta/users/kim (): all ops'],
  ],
  [
    'RADIUS',
    {
      vault_auth_backend: [{ type: 'radius', path: 'vpn' }],
      vault_generic_endpoint: [
        {
          path: 'auth/${vault_auth_backend.it0.path}/config',
          data_json: '{"host":"vpn.test","unregistered_user_policies":"all,ops"}',
        },
      ],
    },
    ['auth/vpn (host vpn.test): all ops'],
  ],
])('the policies that an auth method gives itself are logins: %s', (_, resources, expected) => {
  const logins = loginsOf([inside({}, resources)]);
  expect(logins.map(({ at, bound, policies }) => `${at} (${bound.join()}): ${policies.join(' ')}`)).toEqual(expected);
});

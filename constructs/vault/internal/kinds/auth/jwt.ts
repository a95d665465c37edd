import type { AuthKind } from '../kind';
import { only, unchanged } from '../local';
import { loginRole } from '../roles';

export const jwtAuth: AuthKind = {
  type: 'jwt',
  isLocal: true,
  label: 'Pipeline',
  usedBy: 'Pipelines',
  roleFolders: ['role'],
  reportedSetting: 'config',
  alias: 'claim',
  loginType: ({ role_type }) => (role_type === 'oidc' ? 'oidc' : 'jwt'),
  defaultPath: 'jwt',
  mountedBy: {
    vault_jwt_auth_backend: {
      fixed: [
        {
          names: ['oidc_discovery_url'],
          allows: ({ facts: [, now] }) => now['type'] !== 'oidc',
          why: 'Vault accepts the configuration only with the client secret, which Terraform does not have.',
          steps: (id, { oidc_discovery_url: url }) => [
            `As break-glass, write it without a client: vault write ${id.replace('sys/', '')}/config oidc_discovery_url=${url} bound_issuer=${url} default_role=people`,
            'Nobody can log in there until you give Vault the client of the new provider: npx strongroom seed <environment>',
          ],
        },
      ],
      seeded: ({ type }) => (type === 'oidc' ? { prefix: 'oidc_client' } : undefined),
      calls: ({ path = 'jwt', jwks_url, oidc_discovery_url: address = jwks_url }) =>
        address ? [{ address, purpose: `logins at auth/${path}` }] : [],
      local: (config, { publicKey }) => ({
        config: {
          ...only(config, 'path', 'type', 'description', 'local', 'tune', 'bound_issuer', 'default_role'),
          jwt_validation_pubkeys: [publicKey],
        },
      }),
    },
  },
  resources: {
    vault_jwt_auth_backend_role: { ...loginRole, analysed: true, local: unchanged },
  },
};

import type { AuthKind } from '../kind';
import { only, unchanged } from '../local';
import { write } from '../paths';
import { attachPolicies, loginRole, replaceIdentityProvider } from '../roles';

export const awsAuth: AuthKind = {
  type: 'aws',
  isLocal: true,
  label: 'AWS IAM',
  usedBy: 'IAM roles',
  roleFolders: ['role'],
  settings: ['config/+'],
  defaultPath: 'aws',
  resources: {
    vault_aws_auth_backend_cert: { path: 'config/certificate', name: 'cert_name' },
    vault_aws_auth_backend_client: {
      path: 'config/client',
      setsPermissions: true,
      calls: ({ sts_endpoint = 'sts.amazonaws.com' }) =>
        [sts_endpoint, 'iam.amazonaws.com'].map((address) => ({ address, purpose: 'logins of IAM roles' })),
      local: (config, { deadEnd }) => ({
        config: {
          ...only(config, 'backend', 'iam_server_id_header_value'),
          ec2_endpoint: deadEnd,
          iam_endpoint: deadEnd,
          sts_endpoint: deadEnd,
          sts_region: 'us-east-1',
        },
      }),
    },
    vault_aws_auth_backend_config_identity: { path: 'config/identity', local: unchanged },
    vault_aws_auth_backend_identity_whitelist: {},
    vault_aws_auth_backend_login: { storesSecret: true },
    vault_aws_auth_backend_role: {
      ...loginRole,
      name: 'role',
      analysed: true,
      local: (config) => ({ config: { ...config, resolve_aws_unique_ids: false } }),
    },
    vault_aws_auth_backend_role_tag: {},
    vault_aws_auth_backend_roletag_blacklist: {},
    vault_aws_auth_backend_sts_role: { path: 'config/sts', name: 'account_id' },
  },
  escalations: {
    [attachPolicies]: write('role/+'),
    [replaceIdentityProvider]: write('config/client', 'config/sts/+', 'config/identity'),
  },
};

import type { EngineKind } from '../kind';
import { unchanged } from '../local';
import { endpoints, read, update } from '../paths';
import type { Arguments } from '../resource';

/** Vault itself, at `sys/`. It also has the resources that work with a mount of any type. */
export const system: EngineKind = {
  type: 'system',
  isLocalPath: (path) => path === 'quotas/config' || path.startsWith('config/ui/headers/'),
  builtIn: true,
  mountArgument: '',
  mountedBy: {
    vault_auth_backend: {
      place: 'auth method',
      identity: (read) => `sys/auth/${read(['path', 'type'])}`,
      analysed: true,
      local: unchanged,
    },
    vault_mount: { place: 'engine', analysed: true, local: unchanged },
  },
  resources: {
    vault_audit: {
      identity: (read) => `sys/audit/${read(['path', 'type'])}`,
      noun: 'audit device',
      protection: 'prevent_destroy',
      fixed: [
        {
          names: ['type', 'options'],
          why: 'Vault cannot change an audit device, and CI cannot disable one.',
          steps: [
            'Approve the change.',
            'As break-glass, disable one changed device: vault audit disable <path>. Another device must stay enabled.',
            'Enable it with the new settings: vault audit enable -path=<path> <type> <options>. Repeat this for each device, and then apply.',
          ],
        },
      ],
      local: (config) =>
        config['type'] === 'file' && (config['options'] as Arguments | undefined)?.['file_path'] === 'stdout'
          ? { config }
          : { reason: 'would write to a real file or socket' },
    },
    vault_audit_request_header: {
      identity: (read) => `sys/config/auditing/request-headers/${read('name')}`,
      noun: 'audited header',
      analysed: true,
      local: unchanged,
    },
    vault_config_ui_custom_message: { analysed: true, enterprise: true },
    vault_egp_policy: { identity: (read) => `sys/policies/egp/${read('name')}`, noun: 'egp policy', enterprise: true },
    vault_generic_endpoint: {
      place: 'in engine',
      argument: 'path',
      identity: (read) => read('path'),
      local: (config, { text, isLocalPath }) =>
        isLocalPath(text('path')) ? { config } : { reason: 'writes to a path that is not known to be local' },
    },
    vault_generic_secret: {
      place: 'in engine',
      argument: 'path',
      identity: (read) => read('path'),
      storesSecret: true,
    },
    vault_kv_secret: {
      place: 'in engine',
      argument: 'path',
      identity: (read) => read('path'),
      analysed: true,
      storesSecret: true,
    },
    vault_managed_keys: { enterprise: true },
    vault_mfa_duo: { enterprise: true },
    vault_mfa_okta: { enterprise: true },
    vault_mfa_pingid: { enterprise: true },
    vault_mfa_totp: { enterprise: true },
    vault_namespace: {
      identity: (read) => `sys/namespaces/${read('path')}`,
      noun: 'namespace of Vault',
      enterprise: true,
    },
    vault_password_policy: {
      place: 'name',
      argument: 'name',
      identity: (read) => `sys/policies/password/${read('name')}`,
      noun: 'password policy',
      analysed: true,
      overwrites: true,
      local: unchanged,
    },
    vault_plugin: { identity: (read) => `sys/plugins/catalog/${read('type')}/${read('name')}/${read('version', '')}` },
    vault_plugin_pinned_version: {},
    vault_plugin_runtime: {},
    vault_policy: {
      place: 'name',
      argument: 'name',
      identity: (read) => `sys/policies/acl/${read('name')}`,
      noun: 'policy',
      analysed: true,
      overwrites: true,
      local: unchanged,
    },
    vault_quota_config: { analysed: true, local: unchanged },
    vault_quota_lease_count: {
      place: 'in engine',
      argument: 'path',
      identity: (read) => `sys/quotas/lease-count/${read('name')}`,
      noun: 'quota',
      analysed: true,
      enterprise: true,
    },
    vault_quota_rate_limit: {
      place: 'in engine',
      argument: 'path',
      identity: (read) => `sys/quotas/rate-limit/${read('name')}`,
      noun: 'quota',
      analysed: true,
      local: unchanged,
    },
    vault_raft_autopilot: {
      identity: () => 'sys/storage/raft/autopilot/configuration',
      analysed: true,
      local: () => ({ reason: 'needs Raft storage' }),
    },
    vault_raft_snapshot_agent_config: { enterprise: true },
    vault_rgp_policy: { identity: (read) => `sys/policies/rgp/${read('name')}`, noun: 'rgp policy', enterprise: true },
    vault_rotation_policy: {},
    vault_secrets_sync_association: { enterprise: true },
    vault_secrets_sync_aws_destination: { enterprise: true },
    vault_secrets_sync_azure_destination: { enterprise: true },
    vault_secrets_sync_config: { enterprise: true },
    vault_secrets_sync_gcp_destination: { enterprise: true },
    vault_secrets_sync_gh_destination: { enterprise: true },
    vault_secrets_sync_github_apps: { enterprise: true },
    vault_secrets_sync_vercel_destination: { enterprise: true },
    vault_sys_config_cors: {},
    vault_token: { storesSecret: true },
  },
  escalations: {
    'write policies, and so grant itself any access': update(
      'policies/acl/+',
      'policies/acl/+/*',
      'policy/+',
      'policy/+/*',
    ),
    'enable auth methods, and so decide who can log in': update('auth/+', 'auth/+/*'),
    'enable, replace and move secrets engines': update('mounts/+', 'mounts/+/*', 'remount'),
    'read and write raw storage, which no policy protects': endpoints('read', 'create', 'update')('raw/+', 'raw/+/*'),
    'generate a root token, with enough recovery shares': update('generate-root/attempt', 'generate-root/update'),
    'replace the recovery shares, with enough of them': update('rekey-recovery-key/init', 'rekey-recovery-key/update'),
    'replace all data and policies with a snapshot': update('storage/raft/snapshot', 'storage/raft/snapshot-force'),
    'have every secret and token logged in clear text': update('audit/+', 'audit/+/*'),
    'download all data of Vault, which the unseal key decrypts': read('storage/raft/snapshot'),
    'run its own programs on the Vault servers, as plugins': update('plugins/catalog/+', 'plugins/catalog/+/*'),
  },
};

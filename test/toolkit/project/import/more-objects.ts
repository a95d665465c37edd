import { setTimeout as sleep } from 'node:timers/promises';
import type { VaultClient } from '../../../../toolkit/clients/vault';

/** Terraform would evaluate it, and TypeScript would end a string or a comment in it. */
const hostile = '${path.module} %{if} `a` \'b\' "c" \\ */ Größe';

const policy = (...rules: readonly string[]) => ({ policy: rules.join('\n') });
const rule = (path: string, capabilities: string, more = '') =>
  `path ${JSON.stringify(path)} { capabilities = ${JSON.stringify(capabilities.split(' '))} ${more} }`;
const lifetime = { token_ttl: '1h', token_max_ttl: '8h' };

/** Requests in their order. */
const requests = (value: string): readonly (readonly [path: string, body?: object])[] => [
  [
    'sys/mounts/app-config',
    {
      ...{ type: 'kv-v2', description: hostile, local: true },
      config: {
        listing_visibility: 'unauth',
        passthrough_request_headers: ['X-Team'],
        audit_non_hmac_request_keys: ['options'],
      },
    },
  ],
  ['sys/mounts/pki', { type: 'pki', description: hostile, config: { max_lease_ttl: '8760h' } }],
  ['sys/mounts/db', { type: 'database' }],
  ['sys/auth/aws-eu', { type: 'aws' }],
  ['sys/auth/approle/tune', { description: 'Machines', default_lease_ttl: '2h' }],
  ['app-config/config', { max_versions: 5 }],
  ...['flags', 'flags', 'gone', 'with space'].map(
    (name) => [`app-config/data/${name}`, { data: { 'on-call': value } }] as const,
  ),
  ['app-config/delete/gone', { versions: [1] }],
  [
    'app-config/metadata/flags',
    { cas_required: true, delete_version_after: '240h', custom_metadata: { note: hostile, stage: 'dev' } },
  ],
  ['app-config/config', { cas_required: true, delete_version_after: '720h' }],
  ['transit/keys/signing', { type: 'ed25519', auto_rotate_period: '720h' }],
  ['transit/keys/signing/rotate'],
  ['transit/keys/signing/config', { min_decryption_version: 2 }],
  ['transit/keys/exported', { exportable: true }],
  ['pki/root/generate/internal', { common_name: 'Shop', key_type: 'ec' }],
  ['pki/roles/web', { allowed_domains: 'shop.test', allow_subdomains: true, max_ttl: '72h' }],
  [
    'pki/roles/devices',
    { key_type: 'ec', server_flag: false, not_before_duration: '5m', ou: 'Tills', key_usage: 'DigitalSignature' },
  ],
  [
    'db/config/orders',
    {
      ...{ plugin_name: 'postgresql-database-plugin', verify_connection: false, username: 'vault', password: value },
      connection_url: 'postgresql://{{username}}:{{password}}@orders.invalid/orders',
    },
  ],
  [
    'db/roles/reader',
    { db_name: 'orders', default_ttl: '1h', creation_statements: [`CREATE ROLE "{{name}}";\n-- ${hostile}`] },
  ],
  [
    'sys/policies/acl/reports',
    policy(
      `# ${hostile}`,
      rule('app-config/data/flags', 'read'),
      rule('app-config/data/flags', 'create update'),
      rule('app-config/data/${team}/*', 'read'),
      rule('db/creds/reader', 'read'),
      rule('pki/issue/web', 'update', 'allowed_parameters = { "common_name" = ["*.shop.test"] }'),
      rule('transit/sign/signing', 'update'),
      rule('transit/encrypt/signing', 'update'),
    ),
  ],
  ['sys/policies/acl/almighty', policy(rule('*', 'read'), rule('shop/*', 'deny'))],
  ['sys/policies/acl/admin', policy(rule('shop/*', 'read'))],
  [
    'auth/k8s/prod/role/reports',
    {
      ...{ bound_service_account_names: 'reports', bound_service_account_namespaces: 'reports', audience: 'vault' },
      ...{ token_policies: 'reports', ...lifetime },
    },
  ],
  [
    'auth/approle/role/till',
    {
      ...{
        secret_id_ttl: '5m',
        secret_id_num_uses: 1,
        secret_id_bound_cidrs: '10.1.0.1/32',
        token_bound_cidrs: '10.1.0.1/32',
      },
      ...{ token_policies: 'reports', token_period: '2h' },
    },
  ],
  [
    'auth/k8s/prod/role/exports',
    {
      ...{ bound_service_account_names: 'exports', bound_service_account_namespaces: 'reports', audience: 'exports' },
      ...{ token_policies: 'reports', token_no_default_policy: true, ...lifetime },
    },
  ],
  ['auth/approle/role/almighty', { token_policies: 'almighty' }],
  [
    'auth/ci/role/reports',
    {
      ...{
        role_type: 'jwt',
        user_claim: 'sub',
        bound_audiences: 'vault.shop.test',
        token_policies: 'reports',
        ...lifetime,
      },
      bound_claims: { repository_id: '4711', environment: 'prod' },
    },
  ],
  [
    'auth/ci/role/comma',
    { role_type: 'jwt', user_claim: 'sub', bound_claims: { team: 'a,b' }, token_policies: 'reports' },
  ],
  [
    'auth/aws-eu/role/batch',
    {
      ...{ bound_iam_principal_arn: 'arn:aws:iam::111122223333:role/batch', resolve_aws_unique_ids: false },
      ...{ policies: 'reports,default', token_bound_cidrs: '10.1.0.1' },
    },
  ],
];

/** Adds to the untidy Vault what tests an import: tuning, metadata, roles of engines, and objects that it must leave alone. */
export async function addMoreObjects(root: VaultClient, value: string): Promise<void> {
  for (const [path, body = {}] of requests(value)) {
    const send = () => root.call('POST', encodeURI(path), { body, seconds: 120 });
    let answer = await send();
    // A new KV engine refuses requests for a moment.
    for (; /Upgrading from non-versioned/.test(String(answer.body.errors)); answer = await send()) await sleep(100);
    if (answer.status >= 300) throw new Error(`${path}: ${answer.body.errors}`);
  }
}

import { SynthesizedStack } from '../../../synth/synthesized-stack';
import { localStacks } from '../../../toolkit/dev/local/local-stacks';

const real = 'real.invalid';
const value = (expression: string) => `\${${expression}}`;
const mounts = {
  vault_mount: {
    kv: { path: 'kv', type: 'kv', options: { version: '2' } },
    db: { path: 'db', type: 'database' },
    pki: { path: 'pki', type: 'pki' },
  },
  vault_auth_backend: { aws: { type: 'aws' }, kubernetes: { type: 'kubernetes' } },
};

function localize(resources: object, sections = {}, existing?: object) {
  const terraform = { required_providers: { vault: { source: real } }, backend: { s3: { bucket: real } } };
  const json = {
    terraform,
    provider: { vault: [{ address: real }] },
    resource: { ...mounts, ...resources },
    ...sections,
  };
  const environment = { name: 'qa', existing } as never;
  const stack = new SynthesizedStack({ name: 'qa-shop', environment, dependencies: [], directory: real }, json);
  const databases = new Map([
    ['db/config/stock', { kind: 'postgresql', port: 1, database: 'stock', username: 'vault' } as const],
  ]);
  const { stacks, ...rest } = localStacks([stack], {
    address: 'local',
    folder: 'local',
    deadEnd: 'dead',
    publicKey: 'key',
    added: new Set(['keys/keys/new']),
    databases,
  });
  expect(JSON.stringify(stacks[0]!.json)).not.toContain(real);
  return { stack: stacks[0]!, ...rest };
}

test.each([
  ['vault_future', { url: real }, 'not known'],
  ['vault_generic_secret', { path: 'db/config/raw', data_json: real }, 'not known'],
  ['vault_database_secrets_mount', { path: 'raw', mysql: { connection_url: real } }, 'not known'],
  ['vault_mount', { path: 'ldap', type: 'ldap' }, 'not known'],
  ['terraform_data', { input: real }, 'outside Vault'],
  ['vault_policy', { provisioner: [{ 'local-exec': { command: real } }] }, 'provisioner'],
  ['vault_policy', { provider: 'vault.other' }, 'another provider'],
  ['vault_policy', { count: 2 }, 'only Terraform'],
  ['vault_policy', { policy: value(`file("${real}")`) }, 'only Terraform'],
  ['vault_policy', { policy: `%{ if true }${real}%{ endif }` }, 'only Terraform'],
  ['vault_identity_group', { metadata: { [value('var.key')]: 'text' } }, 'only Terraform'],
  ['vault_generic_endpoint', { path: 'db/config/raw', data_json: real }, 'path that is not known'],
  ['vault_generic_endpoint', { path: 'db/metadata/raw' }, 'path that is not known'],
  ['vault_generic_endpoint', { path: 'kv/metadata/../../db/config/raw' }, 'path that is not known'],
  ['vault_generic_endpoint', { path: 'db/rotate-root/other' }, 'path that is not known'],
  ['vault_generic_endpoint', { path: 'sys/audit/socket' }, 'path that is not known'],
  ['vault_audit', { type: 'socket', options: { address: real, file_path: 'stdout' } }, 'socket'],
  ['vault_audit', { type: 'file', options: { file_path: real } }, 'real file'],
  ['vault_pki_secret_backend_config_acme', { backend: 'pki', enabled: true }, 'ACME'],
  [
    'vault_database_secret_backend_connection',
    { backend: 'db', name: 'other', mysql: { connection_url: real } },
    'no local server',
  ],
  ['vault_database_secret_backend_static_role', { backend: 'db', name: 'app', db_name: 'other' }, 'needs a connection'],
  ['vault_transit_secret_backend_key', { backend: 'keys', name: 'cards' }, 'no stack creates'],
])('%s with %j is left out, and so is what needs it', (type, config, reason) => {
  const user = { user: { name: value(`${type}.it.computed`) } };
  const { leftOut } = localize({ [type]: { it: config }, vault_identity_entity: user });
  expect(leftOut).toMatchObject([
    { address: `${type}.it`, reason: expect.stringContaining(reason) },
    { address: 'vault_identity_entity.user', reason: expect.stringContaining('left out') },
  ]);
});

test.each([
  [
    'vault_database_secret_backend_connection',
    {
      backend: 'db',
      name: 'stock',
      plugin_name: real,
      data: { connection_url: real },
      postgresql: [{ connection_url: real, service_account_json: real }],
      mysql: { connection_url: real },
    },
  ],
  [
    'vault_jwt_auth_backend',
    { oidc_discovery_url: real, jwks_url: real, jwks_pairs: [{ jwks_url: real }], provider_config: { domain: real } },
  ],
  ['vault_github_auth_backend', { base_url: real }],
  ['vault_kubernetes_auth_backend_config', { kubernetes_host: real, token_reviewer_jwt: real }],
  ['vault_aws_auth_backend_client', { sts_endpoint: real, secret_key: real }],
])('%s is applied without its hosts', (type, config) => {
  expect(localize({ [type]: { it: config } }).stack.resources(type)).toHaveLength(1);
});

test('modules, imports, data sources and unknown blocks are not applied', () => {
  const { leftOut } = localize(
    {},
    {
      module: { more: { source: real } },
      import: [{ to: 'vault_mount.kv', id: real }],
      data: { http: { page: { url: real } }, vault_identity_group: { team: { group_name: real } } },
      ephemeral: { vault_kv_secret_v2: { key: { name: real } } },
      removed: [{ from: 'vault_policy.old', provisioner: real }],
      check: { health: real },
    },
  );
  expect(leftOut.map(({ address }) => address)).toEqual([
    'data.http.page',
    'data.vault_identity_group.team',
    'ephemeral.vault_kv_secret_v2.key',
    'module.more',
    'import.vault_mount.kv',
  ]);
});

test('a policy keeps its rules and its order, although it names what is left out', () => {
  const policy = (mount: string, accessor: string) =>
    `path "${mount}/{{identity.entity.aliases.${accessor}.name}}/${value('vault_auth_backend.aws.accessor')}/$${value('text')}" {}`;
  const ldap = 'vault_ldap_auth_backend.people';
  const { stack } = localize({
    vault_ldap_auth_backend: { people: { path: 'people', url: real, depends_on: ['vault_mount.kv'] } },
    vault_policy: {
      app: { name: 'app', policy: policy(value(`${ldap}.path`), value(`${ldap}.accessor`)), depends_on: [ldap] },
    },
  });
  expect(stack.at('vault_policy.app')!.written).toMatchObject({
    policy: policy('people', 'auth_left_out'),
    depends_on: ['vault_mount.kv'],
  });
});

test('an empty auth method stands in for that of an existing Vault', () => {
  const role = { vault_kubernetes_auth_backend_role: { app: { backend: 'k8s/eu', role_name: 'app' } } };
  expect(localize(role, {}, { vault: {} })).toMatchObject({
    leftOut: [],
    expectedMounts: [{ path: 'auth/k8s/eu', type: 'kubernetes' }],
  });
});

test('only a key that is new in the real Vault keeps a minimum version that it cannot have', () => {
  const key = (name: string) => ({ backend: 'keys', name, min_decryption_version: 3 });
  const { stack } = localize({
    vault_mount: { keys: { path: 'keys', type: 'transit' } },
    vault_transit_secret_backend_key: { old: key('old'), new: key('new') },
  });
  expect(
    stack.resources('vault_transit_secret_backend_key').map(({ config }) => config['min_decryption_version']),
  ).toEqual([1, 3]);
});

test('a reference to something later in the stack stays', () => {
  const jobs = 'vault_jwt_auth_backend.jobs';
  const policy = `path "${value(`${jobs}.path`)}/{{identity.entity.aliases.${value(`${jobs}.accessor`)}.name}}" {}`;
  const { stack } = localize({ vault_policy: { app: { policy } }, vault_jwt_auth_backend: { jobs: { path: 'jobs' } } });
  expect(stack.at('vault_policy.app')!.config['policy']).toBe(policy);
});

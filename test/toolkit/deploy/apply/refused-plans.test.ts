import { adoptionMark } from '../../../../constructs/terraform/imports';
import { SynthesizedStack } from '../../../../synth/synthesized-stack';
import type { ResourceChange } from '../../../../toolkit/clients/terraform';
import { refusePlan } from '../../../../toolkit/deploy/apply/refused-plans';
import { type Reply, vaultStub } from '../../../cli/vault-stub';

const environment = { name: 'qa', account: '', production: false, disposable: false };
const stackOf = (json = {}) =>
  new SynthesizedStack({ name: 'qa-shop', environment, dependencies: [], directory: '' }, json);
const stack = stackOf();

type Values = ResourceChange['change']['before'];
const planned = (address: string, actions: string, before: Values, after: Values): ResourceChange => ({
  address,
  type: address.split('.')[0]!,
  change: { actions: actions.split(' '), before, after, after_unknown: {} },
});
const withoutVault = () => {
  throw new Error('These plans need no request.');
};
const check = (...changes: readonly ResourceChange[]) =>
  refusePlan(stack, { resource_changes: changes }, [], withoutVault);

const app = { name: 'app' };
const deleted = planned('vault_policy.old', 'delete', app, null);
const secret = { path: 'shop/metadata/key', disable_delete: true };

test.each<readonly [string, readonly ResourceChange[], string]>([
  [
    'deletes and creates one name',
    [deleted, planned('vault_policy.new', 'create', null, { name: 'APP' })],
    "qa-shop: the plan deletes the policy 'app', which vault_policy.new needs. Keep its state: call moveFromId('vault_policy.old')",
  ],
  ['deletes what another resource keeps', [deleted, planned('vault_policy.new', 'no-op', app, app)], 'moveFromId'],
  [
    'deletes what another type creates',
    [deleted, planned('vault_generic_endpoint.new', 'create', null, { path: 'sys/policies/acl/app' })],
    'Remove it in one apply, and add it in the next.',
  ],
  ['deletes after a replacement', [planned('vault_policy.app', 'create delete', app, app)], 'createBeforeDestroy'],
  [
    'replaces a mount',
    [planned('vault_mount.kv', 'delete create', { path: 'a' }, { path: 'a' })],
    'add --approve shop/kv.',
  ],
  [
    'moves a mount',
    [planned('vault_mount.kv', 'update', { path: 'a' }, { path: 'b' })],
    "the mount 'a' would become the mount 'b'",
  ],
  [
    'deletes a connection',
    [
      planned(
        'vault_database_secret_backend_connection.db_main_0A1B2C3D',
        'delete',
        { backend: 'db', name: 'main' },
        null,
      ),
    ],
    'add --approve shop/db/main.',
  ],
])('a plan is refused that %s', async (_, changes, sentence) => {
  await expect(check(...changes)).rejects.toThrow(sentence);
});

test.each<readonly [string, readonly ResourceChange[]]>([
  ['deletes a policy', [deleted]],
  [
    'deletes a policy that a data source reads',
    [deleted, { ...planned('data.vault_policy.app', 'read', null, app), type: 'vault_policy' }],
  ],
  ['tunes a mount', [planned('vault_mount.kv', 'update', { path: 'a' }, { path: 'a', description: 'Shop' })]],
  ['renames something else than a mount', [planned('vault_identity_group.app', 'update', app, { name: 'till' })]],
  [
    'changes resources without a name',
    [planned('aws_route.a', 'update', {}, {}), planned('aws_route.b', 'delete', {}, null)],
  ],
  ['deletes before a replacement', [planned('vault_policy.app', 'delete create', app, app)]],
  [
    'only forgets the old resource',
    [
      planned('vault_generic_endpoint.old', 'delete', secret, null),
      planned('vault_generic_endpoint.new', 'create', null, secret),
    ],
  ],
])('a plan is allowed that %s', async (_, changes) => {
  await expect(check(...changes)).resolves.toBeUndefined();
});

test('a name that the plan does not know yet is taken from the program', async () => {
  const declared = stackOf({ resource: { vault_policy: { new: app } } });
  const resource_changes = [deleted, planned('vault_policy.new', 'create', null, {})];
  await expect(refusePlan(declared, { resource_changes }, [], withoutVault)).rejects.toThrow(
    "deletes the policy 'app'",
  );
});

test('an approval covers only the resource that it names', async () => {
  const resource_changes = ['logs', 'logs2'].map((bucket) =>
    planned(`aws_s3_bucket.${bucket}`, 'delete', { bucket }, null),
  );
  const approving = (...paths: string[]) => refusePlan(stack, { resource_changes }, paths, withoutVault);
  await expect(approving('shop', 'shop/logs')).rejects.toThrow('add --approve shop/logs2.');
  await expect(approving('shop/logs', 'shop/logs2')).resolves.toBeUndefined();
});

const outcomeOf = (checking: Promise<void>) =>
  checking.then(
    () => 'allowed',
    ({ message }: Error) => message,
  );

describe('with Vault', () => {
  let replies: Readonly<Record<string, Reply>>;
  let stub: Awaited<ReturnType<typeof vaultStub>>;
  beforeAll(async () => {
    stub = await vaultStub(({ line }) => replies[line]);
  });
  afterAll(() => stub.stop());
  const outcome = (change: ResourceChange) =>
    outcomeOf(refusePlan(stack, { resource_changes: [change] }, ['shop/kv'], () => stub.vault));
  const capabilities = (...names: string[]) => ({ 'POST sys/capabilities-self': { data: { 'sys/mounts/kv': names } } });
  const policy = (name: string) => ({
    'POST sys/capabilities-self': { status: 403 },
    'GET auth/token/lookup-self': { data: { policies: [name] } },
  });

  test.each([
    ['can delete', 'allowed', capabilities('read', 'delete')],
    ['is root', 'allowed', capabilities('root')],
    ['can only update', 'your token cannot delete', capabilities('read', 'update')],
    ['belongs to CI', 'your token cannot delete', policy('ci-apply')],
    ['cannot read its capabilities', 'allowed', policy('break-glass')],
  ])('an approved deletion of a mount, with a token that %s: %s', async (_, expected, given) => {
    replies = given;
    expect(await outcome(planned('vault_mount.kv', 'delete', { path: 'kv' }, null))).toContain(expected);
  });

  test.each([
    ['does not have', 'allowed', { status: 404 }],
    ['has with the planned text', 'allowed', { data: { policy: 'planned' } }],
    ['has with another text', "call importFrom('app')", { data: { policy: 'other' } }],
  ])('a new policy that Vault %s: %s', async (_, expected, reply) => {
    replies = { 'GET sys/policies/acl/app': reply };
    expect(await outcome(planned('vault_policy.app', 'create', null, { ...app, policy: 'planned' }))).toContain(
      expected,
    );
  });

  test('a new role must not overwrite an existing role', async () => {
    replies = { 'GET auth/ci/role/app': { data: {} } };
    const role = planned('vault_approle_auth_backend_role.app', 'create', null, { backend: 'ci', role_name: 'app' });
    expect(await outcome(role)).toContain("call importFrom('auth/ci/role/app')");
  });
});

describe('an adoption', () => {
  const names = {
    vault_policy: app,
    vault_approle_auth_backend_role: { backend: 'ci', role_name: 'app' },
    vault_generic_endpoint: secret,
  };
  const outcome = (
    type: keyof typeof names,
    before: object,
    after: object,
    other = {},
    mark: string = adoptionMark,
  ) => {
    const to = `${type}.app`;
    const adopting = stackOf({ import: [{ '//': mark, to }], resource: { [type]: { app: names[type] } } });
    const resource = planned(to, 'update', { ...names[type], ...before }, { ...names[type], ...after });
    const change = { ...resource.change, importing: { id: 'app' }, ...other };
    return outcomeOf(refusePlan(adopting, { resource_changes: [{ ...resource, change }] }, [], withoutVault));
  };
  const role = 'vault_approle_auth_backend_role';
  const endpoint = 'vault_generic_endpoint';
  const rules = (capability: string, comment = '') => ({
    policy: `${comment}\npath "a" { capabilities = ["${capability}"] }`,
  });
  const labels = (custom_metadata: object) => ({ data_json: JSON.stringify({ max_versions: 5, custom_metadata }) });

  test.each([
    ['its rules', 'vault_policy', rules('read'), rules('update')],
    ['token_ttl', role, { token_ttl: 60 }, { token_ttl: null }],
    ['token_policies', role, { token_policies: [] }, { token_policies: ['admin'] }],
    ['custom_metadata', endpoint, labels({ fields: 'a' }), labels({ fields: 'b' })],
  ] as const)('is refused if it changes %s', async (name, type, before, after) => {
    expect(await outcome(type, before, after)).toContain(` in ${name}, and an adoption must change nothing.`);
  });

  test.each([
    ['a comment', 'vault_policy', rules('read', '# Shop'), rules('read')],
    ['the form of an empty value', role, { token_policies: [] }, { token_policies: null }],
    ['the form of an address', role, { token_bound_cidrs: ['10.0.0.1/32'] }, { token_bound_cidrs: ['10.0.0.1'] }],
    ['a missing label of fields', endpoint, labels({}), labels({ fields: 'a' })],
    ['the layout of JSON', endpoint, { data_json: ` ${labels({ fields: 'a' }).data_json}` }, labels({ fields: 'a' })],
    ['an option of the provider', endpoint, {}, { ignore_absent_fields: true }],
  ] as const)('can change %s', async (_, type, before, after) => {
    expect(await outcome(type, before, after)).toBe('allowed');
  });

  test('does not limit unknown values, later applies or other imports', async () => {
    const change = [role, { token_ttl: 60 }, {}] as const;
    expect(await outcome(...change, { after_unknown: { token_ttl: true } })).toBe('allowed');
    expect(await outcome(...change, { importing: undefined })).toBe('allowed');
    expect(await outcome(...change, {}, 'another comment')).toBe('allowed');
  });
});

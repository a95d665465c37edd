import { SynthesizedStack } from '../../../../synth/synthesized-stack';
import type { ResourceChange } from '../../../../toolkit/clients/terraform';
import { refusePlan } from '../../../../toolkit/deploy/apply/refused-plans';

const environment = { name: 'qa', account: '', production: false, disposable: false };
const stack = new SynthesizedStack({ name: 'qa-shop', environment, dependencies: [], directory: '' }, {});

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

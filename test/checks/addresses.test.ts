import { addressesOf, lossesSince } from '../../checks/addresses';
import { approvalOf, unapproved } from '../../cli/check/approvals';
import { SynthesizedStack } from '../../synth/synthesized-stack';

/** @param name `<environment>/<stack>`. The environment `trial` is disposable. */
function stack(name: string, addresses: readonly string[], moves: Readonly<Record<string, string>> = {}, config = {}) {
  const [environment = '', part] = name.split('/');
  const resource: Record<string, object> = {};
  for (const [type = '', id = ''] of addresses.map((address) => address.split('.'))) {
    const metadata = { path: `${environment}-${part}/${id}/Resource` };
    resource[type] = { ...resource[type], [id]: { '//': { metadata }, ...config } };
  }
  return new SynthesizedStack(
    {
      name: `${environment}-${part}`,
      environment: { name: environment, account: '', production: false, disposable: environment === 'trial' },
      dependencies: [],
      directory: '',
    },
    { resource, moved: Object.entries(moves).map(([from, to]) => ({ from, to })) },
  );
}

const key = stack('acme-prod/seal', ['aws_kms_key.unseal']);
const recorded = addressesOf([stack('acme-prod/shop', ['vault_mount.kv']), key]);
const lost = (...stacks: readonly SynthesizedStack[]) => lossesSince(recorded, stacks).map(approvalOf);

test('the record has what holds data by its type or by prevent_destroy, in environments that are not disposable', () => {
  const stacks = [
    stack('qa/shop', ['vault_mount.kv', 'vault_policy.read']),
    stack('qa/queues', ['aws_sqs_queue.orders'], {}, { lifecycle: { prevent_destroy: true } }),
    stack('qa/roles', ['aws_iam_role.app']),
    stack('trial/shop', ['vault_mount.kv']),
  ];
  expect(JSON.stringify(addressesOf(stacks))).toBe(
    '{"qa":{"queues":{"aws_sqs_queue.orders":{"path":"orders"}},"shop":{"vault_mount.kv":{"path":"kv"}}}}',
  );
});

test('a resource is lost if it is removed, renamed, or moved to another stack', () => {
  expect(lost(key, stack('acme-prod/shop', ['vault_mount.kv', 'vault_mount.new']))).toEqual([]);
  expect(lost(key, stack('acme-prod/shop', []))).toEqual(['shop/kv']);
  expect(lost(key, stack('acme-prod/shop', ['vault_mount.secrets']))).toEqual(['shop/kv']);
  expect(lost(key, stack('acme-prod/shop', []), stack('acme-prod/other', ['vault_mount.kv']))).toEqual(['shop/kv']);
});

test('a removed stack or environment is approved by its name', () => {
  expect(lost(key)).toEqual(['acme-prod-shop']);
  expect(lost()).toEqual(['acme-prod', 'acme-prod']);
  expect(unapproved(lossesSince(recorded, []), ['acme-prod'])).toEqual([]);
});

test('an approval covers nothing else, and an environment that stays cannot be approved as a whole', () => {
  const losses = lossesSince(recorded, [stack('acme-prod/shop', [])]);
  expect(unapproved(losses, ['shop/kv']).map(approvalOf)).toEqual(['acme-prod-seal']);
  expect(() => unapproved(losses, ['acme-prod'])).toThrow("--approve: 'acme-prod' does not lose an address.");
});

test.each([
  ['one block', { 'vault_mount.kv': 'vault_mount.new' }, []],
  ['a chain', { 'vault_mount.kv': 'vault_mount.second', 'vault_mount.second': 'vault_mount.new' }, []],
  ['an instance', { 'vault_mount.kv': 'vault_mount.new["a"]' }, []],
  ['a block that leads nowhere', { 'vault_mount.kv': 'vault_mount.nwe' }, ['shop/kv']],
  ['a circle', { 'vault_mount.kv': 'vault_mount.b', 'vault_mount.b': 'vault_mount.kv' }, ['shop/kv']],
])('moved blocks count if they end at a resource: %s', (_, moves, expected) => {
  expect(lost(key, stack('acme-prod/shop', ['vault_mount.new'], moves))).toEqual(expected);
});

test('an environment that has become disposable loses nothing', () => {
  expect(lossesSince({ trial: recorded['acme-prod']! }, [stack('trial/shop', [])])).toEqual([]);
});

import { Construct } from 'constructs';
import { asked, defineConfig, KvEngine, Principal, Workload } from 'strongroom';
import { TestedEnvironment } from 'strongroom/testing';
import { dev } from '../../environments/dev';
import { organization } from '../../environments/organization';

class Shop extends Construct {
  constructor(scope: Construct) {
    super(scope, 'shop');
    const kv = new KvEngine(this, 'kv', { path: 'shop/kv' });
    const checkout = new Workload(this, 'shop-checkout', { namespace: 'shop', serviceAccount: 'checkout' });
    kv.secret('keys/stripe', { fields: { api_key: asked } }).grantRead(checkout);
    kv.secret('unread', { fields: { api_key: asked } });
    kv.grantReadBelow(new Principal(this, 'shop-audit'), 'keys');
  }
}

const config = defineConfig({
  organization,
  environments: [{ ...dev, gitops: false, namespaces: { shop: { owner: 'shop', vault: true } }, tenants: ['shop'] }],
  tenants: { shop: Shop },
  guardrails: [
    {
      ...{ id: 'ACME-01', title: 'No tenant has a mount', why: 'A test needs a finding.' },
      check: (stack) =>
        (stack.part === 'tenant-shop' ? stack.resources('vault_mount') : []).map((at) => ({ at, fix: 'Remove it.' })),
    },
  ],
});
const tested = new TestedEnvironment(config, 'dev');
const stripe = 'shop/kv/data/keys/stripe';

test('the readers of a secret include those with a wildcard', () => {
  expect(tested.readersOf(stripe)).toEqual(['shop-audit', 'shop-checkout']);
  expect(tested.readersOf('shop/kv/data/unread')).toEqual([]);
});

test.each([
  ['shop-checkout', 'read', stripe, true],
  ['shop-checkout', 'update', stripe, false],
  ['shop-audit', 'read', 'shop/kv/data/keys/undeclared', true],
  ['shop-checkout', 'read', 'auth/token/lookup-self', true],
  ['shop-checkout', 'list', 'cubbyhole', true],
  ['group admin', 'read', stripe, false],
] as const)('whether %s can %s %s is %s', (principal, operation, path, expected) => {
  expect(tested.can(principal, operation, path)).toBe(expected);
});

test("findings include those of the project's guardrails", () => {
  expect(tested.findings).toEqual([{ rule: 'ACME-01', path: 'dev-tenant-shop/shop/kv/Resource', fix: 'Remove it.' }]);
});

test('a stack has its resources', () => {
  expect(tested.stack('tenant-shop').resources('vault_mount')).toMatchObject([{ config: { path: 'shop/kv' } }]);
});

test.each([
  [() => tested.readersOf('shop/kv/data/keys/strpe'), `Did you mean ${stripe}?`],
  [() => tested.can('shop-chekout', 'read', stripe), 'Did you mean shop-checkout?'],
  [() => tested.can('shop-checkout', 'write' as 'read', stripe), "there is no operation 'write'"],
  [() => tested.can('shop-checkout', 'read', 'shp/kv/data/keys/stripe'), 'there is no secrets engine for'],
  [() => tested.can('group developer', 'read', 'shop/kv/data/unraed'), 'Did you mean shop/kv/data/unread?'],
  [() => tested.stack('tenant-shp'), 'Did you mean tenant-shop?'],
  [() => new TestedEnvironment(config, 'prod'), "There is no environment 'prod'"],
])('a typo is an error, and not an empty answer (%#)', (ask, message) => {
  expect(ask).toThrow(message);
});

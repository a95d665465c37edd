import { TerraformStack, Testing } from 'cdktf';
import { Duration } from '../../../constructs/vault/duration';
import { DatabaseEngine } from '../../../constructs/vault/engines/database-engine';
import { PostgresConnection } from '../../../constructs/vault/engines/database-postgres';
import { SecretSource } from '../../../constructs/vault/secret-source';

const stack = () => new TerraformStack(Testing.app(), 'stack');

test('it is an ephemeral variable, which is not in state or plan, and which a plan does not need', () => {
  const shop = stack();
  new SecretSource(shop, 'orders_bootstrap_password', { description: 'Of vault_admin' });
  expect(JSON.parse(Testing.synth(shop)).variable).toEqual({
    orders_bootstrap_password: {
      default: null,
      description: 'Of vault_admin',
      ephemeral: true,
      sensitive: true,
      type: 'string',
    },
  });
});

test('a name that Terraform or a shell refuses is refused, and so is one name for two secrets', () => {
  for (const name of ['orders-password', 'ORDERS', 'version']) {
    expect(() => new SecretSource(stack(), name, { description: 'x' })).toThrow(
      `stack: name: '${name}' is not a name for a Terraform variable.`,
    );
  }
  const shop = stack();
  new SecretSource(shop, 'password', { description: 'x' });
  expect(() => new SecretSource(shop, 'password', { description: 'y' })).toThrow(
    "stack: name: 'password' exists already.",
  );
});

test('a string is not a secret source', () => {
  const engine = new DatabaseEngine(stack(), 'db', { path: 'shop/db', maxTtl: Duration.hours(24) });
  const props = { host: 'db.internal', database: 'shop', username: 'vault' };
  // @ts-expect-error a string has been somewhere before: in code, in history, in state.
  const connect = () => new PostgresConnection(engine, 'orders', { ...props, bootstrapPassword: 'hunter2' });
  expect(connect).toThrow('bootstrapPassword: is not a SecretSource.');
});

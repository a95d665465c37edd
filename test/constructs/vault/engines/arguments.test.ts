import { tmpdir } from 'node:os';
import { TerraformStack, Testing } from 'cdktf';
import { Construct } from 'constructs';
import fc from 'fast-check';
import { UserError } from '../../../../constructs/user-error';
import { Duration } from '../../../../constructs/vault/duration';
import { AwsEngine } from '../../../../constructs/vault/engines/aws-engine';
import { AzureEngine } from '../../../../constructs/vault/engines/azure-engine';
import { DatabaseEngine } from '../../../../constructs/vault/engines/database-engine';
import { PostgresConnection } from '../../../../constructs/vault/engines/database-postgres';
import { ThrowAwayPassword } from '../../../../constructs/vault/engines/database-throw-away-password';
import { mongodb } from '../../../../constructs/vault/engines/databases/mongodb-statements';
import { mysql } from '../../../../constructs/vault/engines/databases/mysql-statements';
import { postgres } from '../../../../constructs/vault/engines/databases/postgres-statements';
import { redis } from '../../../../constructs/vault/engines/databases/redis-statements';
import { Statements } from '../../../../constructs/vault/engines/databases/statements';
import { KvEngine } from '../../../../constructs/vault/engines/kv-engine';
import { asked, random, text } from '../../../../constructs/vault/engines/kv-field';
import { PkiIntermediate } from '../../../../constructs/vault/engines/pki-intermediate';
import { TransitEngine } from '../../../../constructs/vault/engines/transit-engine';
import { SecretSource } from '../../../../constructs/vault/secret-source';
import { shopRoot } from './shop-root';

const azure = {
  path: 'shop/azure',
  subscriptionId: '11111111-2222-3333-4444-555555555555',
  tenantId: '66666666-7777-8888-9999-000000000000',
  rootIsSeeded: true,
};
const generation = { name: 'int-2026a', commonName: 'Shop Intermediate CA', ttl: Duration.days(365) };

/** Functions of the library, each with the object that has it. The program runs without type checks, so arguments may be anything. */
const functions: Readonly<Record<string, (stack: TerraformStack) => object>> = {
  kv: (stack) => new KvEngine(stack, 'kv', { path: 'shop/kv' }),
  secret: (stack) => new KvEngine(stack, 'kv', { path: 'shop/kv' }).secret('stripe', { fields: { key: asked } }),
  transit: (stack) => new TransitEngine(stack, 'transit', { path: 'shop/transit' }),
  key: (stack) =>
    new TransitEngine(stack, 'transit', { path: 'shop/transit' }).key('orders', {
      type: 'rsa-4096',
      rotation: Duration.days(30),
    }),
  aws: (stack) => new AwsEngine(stack, 'aws', { path: 'shop/aws', region: 'ap-southeast-1' }),
  azure: (stack) => new AzureEngine(stack, 'azure', azure),
  connection: (stack) =>
    new PostgresConnection(new DatabaseEngine(stack, 'db', { path: 'shop/db', maxTtl: Duration.hours(1) }), 'orders', {
      host: 'db.example.internal',
      username: 'vault',
      database: 'orders',
      bootstrapPassword: new SecretSource(stack, 'password', { description: 'First password of vault' }),
    }),
  pki: (stack) =>
    new PkiIntermediate(stack, 'int', {
      path: 'shop/pki_int',
      root: shopRoot(stack),
      generations: [generation],
      default: 'int-2026a',
    }),
  postgres: () => postgres,
  mysql: () => mysql,
  mongodb: () => mongodb,
  redis: () => redis,
  fields: () => ({ random, text }),
  classes: (stack) => ({
    Statements: (...args: [never, never]) => new Statements(...args),
    ThrowAwayPassword: (...args: [never, never]) => new ThrowAwayPassword(stack, ...args),
    PostgresConnection: (...args: [never, never, never]) => new PostgresConnection(...args),
  }),
};

const newStack = () => new TerraformStack(Testing.app({ outdir: tmpdir() }), 'stack');

/** TypeScript's `private` is not visible here. */
const PRIVATE = /^(constructor|toString|connect|claim|grant|grantUnread|require|checkSigned)$/;

function functionNames(owner: object): readonly string[] {
  const names = new Set<string>();
  for (
    let from = owner;
    from !== Construct.prototype && from !== Object.prototype;
    from = Object.getPrototypeOf(from)
  ) {
    for (const name of Object.getOwnPropertyNames(from)) if (!PRIVATE.test(name)) names.add(name);
  }
  return [...names].filter((name) => typeof Reflect.get(owner, name) === 'function');
}

const cases = Object.entries(functions).flatMap(([owner, make]) =>
  functionNames(make(newStack())).map((name) => [owner, name] as const),
);

test.each(cases)('%s.%s accepts any arguments, or refuses them with a sentence', (owner, name) => {
  const argument = fc.oneof(fc.anything(), fc.constantFrom('orders', 'a/b', '', {}, undefined, null));
  fc.assert(
    fc.property(fc.array(argument, { maxLength: 3 }), (args) => {
      const object = functions[owner]!(newStack());
      try {
        Reflect.get(object, name).apply(object, args);
      } catch (error) {
        expect(error).toMatchObject({ constructor: UserError, message: expect.stringMatching(/^[\w/ -]+: .*[.?]$/s) });
      }
    }),
    { numRuns: 20 },
  );
});

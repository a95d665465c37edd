import type { TerraformStack } from 'cdktf';
import { Duration } from '../../constructs/vault/duration';
import { AwsEngine } from '../../constructs/vault/engines/aws-engine';
import { AzureEngine } from '../../constructs/vault/engines/azure-engine';
import { DatabaseEngine } from '../../constructs/vault/engines/database-engine';
import { MongoConnection } from '../../constructs/vault/engines/database-mongodb';
import { MysqlConnection } from '../../constructs/vault/engines/database-mysql';
import { PostgresConnection } from '../../constructs/vault/engines/database-postgres';
import { RedisConnection } from '../../constructs/vault/engines/database-redis';
import { ThrowAwayPassword } from '../../constructs/vault/engines/database-throw-away-password';
import { postgres } from '../../constructs/vault/engines/databases/postgres-statements';
import { KvEngine } from '../../constructs/vault/engines/kv-engine';
import { asked } from '../../constructs/vault/engines/kv-field';
import { PkiExternalRoot } from '../../constructs/vault/engines/pki-external-root';
import { PkiIntermediate } from '../../constructs/vault/engines/pki-intermediate';
import { PkiRoot } from '../../constructs/vault/engines/pki-root';
import { SshEngine } from '../../constructs/vault/engines/ssh-engine';
import { TransitEngine } from '../../constructs/vault/engines/transit-engine';
import { SecretSource } from '../../constructs/vault/secret-source';
import { shopRootPem } from '../constructs/vault/engines/pki-certificates';
import { shopRoot } from '../constructs/vault/engines/shop-root';
import type { Samples } from './sample';

const aws = (stack: TerraformStack) => new AwsEngine(stack, 'aws', { path: 'shop/aws', region: 'ap-southeast-1' });
const policy = [{ actions: ['s3:GetObject'], resources: ['arn:aws:s3:::orders-prod/*'], conditions: {} }];
const subscriptionId = '11111111-2222-3333-4444-555555555555';
const azure = { path: 'shop/azure', subscriptionId, tenantId: '66666666-7777-8888-9999-000000000000' };
const databases = (stack: TerraformStack) =>
  new DatabaseEngine(stack, 'db', { path: 'shop/db', maxTtl: Duration.hours(24) });
const server = (stack: TerraformStack) => ({
  host: 'db.example.internal',
  username: 'vault',
  bootstrapPassword: new SecretSource(stack, 'password', { description: 'First password of vault' }),
});
const orders = (stack: TerraformStack) =>
  new PostgresConnection(databases(stack), 'orders', { ...server(stack), database: 'orders' });
const generation = { name: 'int-2026a', commonName: 'Shop Intermediate CA', ttl: Duration.days(365) };
const intermediate = (stack: TerraformStack) => ({
  path: 'shop/pki_int',
  root: shopRoot(stack),
  generations: [generation],
  default: 'int-2026a',
  acme: { address: 'https://vault.example.internal:8200' },
});

export const engines: Samples = {
  MountProps: {
    props: () => ({ path: 'shop/kv', description: 'Secrets of the shop' }),
    make: (stack, props) => new KvEngine(stack, 'kv', props),
  },
  KvEngineProps: {
    props: () => ({ path: 'shop/kv' }),
    make: (stack, props) => new KvEngine(stack, 'kv', props),
  },
  KvSecretProps: {
    props: () => ({ fields: { api_key: asked }, class: 'critical', customMetadata: { owner: 'payments' } }),
    make: (stack, props) => new KvEngine(stack, 'kv', { path: 'shop/kv' }).secret('stripe', props),
  },
  TransitEngineProps: {
    props: () => ({ path: 'shop/transit' }),
    make: (stack, props) => new TransitEngine(stack, 'transit', props),
  },
  TransitKeyProps: {
    props: () => ({ type: 'aes256-gcm96', rotation: Duration.days(30) }),
    make: (stack, props) => new TransitEngine(stack, 'transit', { path: 'shop/transit' }).key('orders', props),
  },
  SshEngineProps: {
    props: () => ({ path: 'shop/ssh' }),
    make: (stack, props) => new SshEngine(stack, 'ssh', props),
  },
  SshRoleProps: {
    props: () => ({ users: ['deploy'], extensions: ['permit-pty'] }),
    make: (stack, props) => new SshEngine(stack, 'ssh', { path: 'shop/ssh' }).role('deploy', props),
  },
  DatabaseEngineProps: {
    props: () => ({ path: 'shop/db', maxTtl: Duration.hours(24) }),
    make: (stack, props) => new DatabaseEngine(stack, 'db', props),
  },
  DatabaseConnectionProps: {
    props: (stack) => ({ ...server(stack), database: 'orders' }),
    make: (stack, props) => new PostgresConnection(databases(stack), 'orders', props),
  },
  PostgresConnectionProps: {
    props: (stack) => ({ ...server(stack), database: 'orders' }),
    make: (stack, props) => new PostgresConnection(databases(stack), 'orders', props),
  },
  MysqlConnectionProps: {
    props: server,
    make: (stack, props) => new MysqlConnection(databases(stack), 'orders', props),
  },
  MongoConnectionProps: {
    props: server,
    make: (stack, props) => new MongoConnection(databases(stack), 'orders', props),
  },
  RedisConnectionProps: {
    props: (stack) => ({
      ...server(stack),
      ca: shopRootPem,
      bootstrapPassword: new ThrowAwayPassword(stack, 'throw_away', { description: 'First password of vault' }),
    }),
    make: (stack, props) => new RedisConnection(databases(stack), 'orders', props),
  },
  DatabaseRoleProps: {
    props: () => ({ statements: postgres.memberOf('orders_ro'), ttl: Duration.hours(1) }),
    make: (stack, props) => orders(stack).role('reader', props),
  },
  DatabaseStaticRoleProps: {
    props: () => ({ username: 'orders', rotation: Duration.days(30) }),
    make: (stack, props) => orders(stack).staticRole('orders', props),
  },
  AwsEngineProps: {
    props: () => ({ path: 'shop/aws', region: 'ap-southeast-1' }),
    make: (stack, props) => new AwsEngine(stack, 'aws', props),
  },
  AwsAssumedRoleProps: {
    props: () => ({
      roleArns: ['arn:aws:iam::111122223333:role/shop-uploads'],
      policy,
      sessionTags: { team: 'shop' },
      ttl: Duration.hours(1),
    }),
    make: (stack, props) => aws(stack).assumedRole('uploads', props),
  },
  AzureEngineProps: {
    props: () => ({ ...azure, rootIsSeeded: true }),
    make: (stack, props) => new AzureEngine(stack, 'azure', props),
  },
  AzureServicePrincipalProps: {
    props: () => ({
      roles: [{ role: 'Reader', scope: `/subscriptions/${subscriptionId}/resourceGroups/shop` }],
      ttl: Duration.hours(1),
    }),
    make: (stack, props) =>
      new AzureEngine(stack, 'azure', { ...azure, rootIsSeeded: true }).servicePrincipal('reader', props),
  },
  PkiRootProps: {
    props: () => ({
      path: 'shop/pki',
      aiaAddress: 'http://pki.example.internal',
      name: 'root-2026',
      commonName: 'Shop Root CA',
      ttl: Duration.days(3650),
    }),
    make: (stack, props) => new PkiRoot(stack, 'root', props),
  },
  PkiExternalRootProps: {
    props: () => ({ certificate: shopRootPem, aiaAddress: 'http://pki.example.internal' }),
    make: (stack, props) => new PkiExternalRoot(stack, 'root', props),
  },
  PkiIntermediateProps: {
    props: intermediate,
    make: (stack, props) => new PkiIntermediate(stack, 'int', props),
  },
  PkiRoleProps: {
    props: () => ({
      usage: 'server',
      names: ['shop.example.org'],
      subdomainsOf: ['shop.example.org'],
      spiffeIds: ['spiffe://example.org/ns/shop/sa/checkout'],
      ttl: Duration.days(7),
    }),
    make: (stack, props) => new PkiIntermediate(stack, 'int', intermediate(stack)).role('shop', props),
  },
};

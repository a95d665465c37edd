import type { DeliveryProps } from '../../../constructs/delivery/delivery';
import { OperatorCache, VaultSecretsOperator } from '../../../constructs/delivery/vault-secrets-operator';
import { KubernetesAuth } from '../../../constructs/vault/auth/kubernetes-auth';
import type { TokenLifetime } from '../../../constructs/vault/auth/token-lifetime';
import { Duration } from '../../../constructs/vault/duration';
import { DatabaseEngine } from '../../../constructs/vault/engines/database-engine';
import { PostgresConnection } from '../../../constructs/vault/engines/database-postgres';
import { postgres } from '../../../constructs/vault/engines/databases/postgres-statements';
import { KvEngine } from '../../../constructs/vault/engines/kv-engine';
import { asked, random } from '../../../constructs/vault/engines/kv-field';
import { PkiIntermediate } from '../../../constructs/vault/engines/pki-intermediate';
import { SecretSource } from '../../../constructs/vault/secret-source';
import { Workload } from '../../../constructs/vault/workload';
import { Template } from '../../template';
import { releaseValues } from '../platform/release-values';
import { shopRoot } from '../vault/engines/shop-root';

const fields = { api_key: asked, 'signing.key': random(64), created_by: asked };
type Field = keyof typeof fields;

const delivered = (...deliveries: readonly DeliveryProps<Field>[]) => {
  const template = Template.of((stack) => {
    const keys = new KvEngine(stack, 'kv', { path: 'shop' }).secret('payment/api-keys', { fields });
    const payment = new Workload(stack, 'shop-payment', { namespace: 'shop', serviceAccount: 'payment' });
    for (const props of deliveries) keys.deliver(payment, props);
  });
  const { resources } = releaseValues(template.resource('helm_release'));
  return { template, resources };
};
const [auth, secret] = delivered({
  as: 'payment-keys',
  fields: ['api_key', 'signing.key'],
  onChange: 'restart',
}).resources;

test('the operator logs in as the workload, from the namespace of the workload', () => {
  const { template } = delivered({ as: 'payment-keys', onChange: 'restart' });
  const role = template.resource('vault_kubernetes_auth_backend_role');
  expect(auth).toMatchObject({
    kind: 'VaultAuth',
    metadata: { name: 'payment', namespace: 'shop' },
    spec: {
      mount: role['backend'],
      vaultConnectionRef: 'vault/vault',
      kubernetes: { role: role['role_name'], serviceAccount: 'payment', audiences: [role['audience']] },
    },
  });
  expect(auth.spec).not.toHaveProperty('allowedNamespaces');
  expect(template.resource('vault_policy')['policy']).toBe(
    'path "shop/data/payment/api-keys" {\n  capabilities = ["read"]\n}\n',
  );
});

test('only the chosen fields are copied, and never the whole answer of Vault', () => {
  expect(secret).toMatchObject({
    kind: 'VaultStaticSecret',
    metadata: { name: 'payment-keys', namespace: 'shop' },
    spec: { mount: 'shop', path: 'payment/api-keys', vaultAuthRef: 'payment' },
  });
  const { excludeRaw, includes, ...others } = secret.spec.destination.transformation;
  expect([excludeRaw, others]).toEqual([true, {}]);
  const copied = (field: string) => includes.some((pattern: string) => new RegExp(pattern).test(field));
  expect([...Object.keys(fields), 'signing_key', 'old_api_key', '_raw'].filter(copied)).toEqual([
    'api_key',
    'signing.key',
  ]);
});

test('without a choice, all declared fields are copied', () => {
  const [, all] = delivered({ as: 'payment-keys', onChange: 'restart' }).resources;
  expect(all.spec.destination.transformation.includes).toHaveLength(3);
});

test('a new value restarts the Deployment, unless the application reloads itself', () => {
  expect(secret.spec).toMatchObject({
    hmacSecretData: true,
    rolloutRestartTargets: [{ kind: 'Deployment', name: 'payment' }],
  });
  const [, reloaded] = delivered({ as: 'payment-keys', onChange: 'reloads-itself' }).resources;
  expect(reloaded.spec).not.toHaveProperty('rolloutRestartTargets');
});

test('all deliveries of a stack are in one release, with one login for each workload', () => {
  const { resources } = delivered(
    { as: 'payment-keys', fields: ['api_key'], onChange: 'restart' },
    { as: 'payment-signing', fields: ['signing.key'], onChange: 'restart' },
  );
  expect(resources.map(({ kind }: { kind: string }) => kind)).toEqual([
    'VaultAuth',
    'VaultStaticSecret',
    'VaultStaticSecret',
  ]);
});

const installed = Template.of((stack) => {
  const chart = { repository: 'https://charts.example.org', chart: 'vault-secrets-operator', version: '1.4.1' };
  new VaultSecretsOperator(stack, 'operator', { chart });
});
const valuesOf = (name: string) =>
  releaseValues(installed.resources('helm_release').find((release) => release['name'] === name)!);

describe('database credentials', () => {
  const credentials = (token: TokenLifetime, kind: 'user' | 'password') => {
    const template = Template.of((stack) => {
      const engine = new DatabaseEngine(stack, 'databases', { path: 'shop-db', maxTtl: Duration.hours(24) });
      const orders = new PostgresConnection(engine, 'orders', {
        host: 'postgres.shop.svc',
        database: 'orders',
        username: 'vault',
        bootstrapPassword: new SecretSource(stack, 'orders_password', { description: 'First password' }),
      });
      const role =
        kind === 'user'
          ? orders.role('shop-orders', { statements: postgres.memberOf('orders_rw'), ttl: Duration.hours(1) })
          : orders.staticRole('shop-orders', { username: 'shop', rotation: Duration.days(30) });
      const app = new Workload(stack, 'shop-app', { namespace: 'shop', serviceAccount: 'app', token });
      role.deliver(app, { as: 'orders', onChange: 'restart' });
    });
    const [, secret] = releaseValues(template.resource('helm_release')).resources;
    expect(template.resource('vault_policy')['policy']).toContain(`path "shop-db/${secret.spec.path}"`);
    return secret;
  };

  test('are those of a user that Vault creates, or of one whose password it changes', () => {
    const [user, password] = [credentials({ period: Duration.hours(1) }, 'user'), credentials({}, 'password')];
    expect(user.spec).toMatchObject({ mount: 'shop-db', path: 'creds/shop-orders', allowStaticCreds: false });
    expect(password.spec).toMatchObject({ path: 'static-creds/shop-orders', allowStaticCreds: true });
    expect(user.spec).not.toHaveProperty('revoke');
    expect(password.spec.destination.transformation.includes).toEqual(['^username$', '^password$']);
  });

  test('need a token without a maximum if they end with it', () => {
    expect(() => credentials({ ttl: Duration.hours(1) }, 'user')).toThrow(
      'stack/shop-app: token: Vault deletes database users with the token that created them, here after some hours. Set token to { period: Duration.hours(1) }',
    );
  });
});

test('a certificate is replaced while a third of its lifetime is left', () => {
  const template = Template.of((stack) => {
    const names = ['web.shop.internal', 'api.shop.internal'];
    const authority = new PkiIntermediate(stack, 'authority', {
      path: 'shop/pki',
      root: shopRoot(stack),
      generations: [{ name: 'shop-2026', commonName: 'Shop CA', ttl: Duration.days(365) }],
      default: 'shop-2026',
    });
    const role = authority.role('shop-web', { usage: 'server', names, ttl: Duration.days(30) });
    const web = new Workload(stack, 'shop-web', { namespace: 'shop', serviceAccount: 'web' });
    role.deliver(web, { as: 'web-tls', onChange: 'reloads-itself' });
  });
  const [, certificate] = releaseValues(template.resource('helm_release')).resources;
  expect(certificate).toMatchObject({
    kind: 'VaultPKISecret',
    spec: {
      role: 'shop-web',
      commonName: 'web.shop.internal',
      altNames: ['api.shop.internal'],
      expiryOffset: '864000s',
      destination: { name: 'web-tls', type: 'kubernetes.io/tls' },
    },
  });
});

test('the operator can encrypt its tokens with the key that its chart names', () => {
  const template = Template.of((stack) => new OperatorCache(stack, 'cache', new KubernetesAuth(stack, 'kubernetes')));
  const { persistenceModel, storageEncryption } = valuesOf('vault-secrets-operator').controller.manager.clientCache;
  const { transitMount, keyName, kubernetes } = storageEncryption;
  expect(persistenceModel).toBe('direct-encrypted');
  expect(template.resource('vault_policy')['policy']).toContain(`path "${transitMount}/encrypt/${keyName}"`);
  expect(template.resource('vault_kubernetes_auth_backend_role')).toMatchObject({
    role_name: kubernetes.role,
    bound_service_account_names: ['vault-secrets-operator-controller-manager'],
    bound_service_account_namespaces: ['vault-secrets-operator'],
  });
});

describe('the operator', () => {
  test('copies no whole answers, and takes no settings from other namespaces', () => {
    expect(valuesOf('vault-secrets-operator').controller.manager).toMatchObject({
      globalTransformationOptions: { excludeRaw: true },
      globalVaultAuthOptions: { allowDefaultGlobals: false },
    });
  });

  test('verifies the certificate of Vault', () => {
    expect(valuesOf('vault-connection').resources).toMatchObject([
      {
        kind: 'VaultConnection',
        spec: { address: expect.stringMatching(/^https:/), caCertSecretRef: 'vault-server-tls', skipTLSVerify: false },
      },
    ]);
  });
});

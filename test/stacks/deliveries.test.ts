import { TerraformStack, Testing } from 'cdktf';
import { z } from 'zod';
import { copiesOf } from '../../access/copies';
import { addResources } from '../../constructs/delivery/delivery';
import { Deployment } from '../../constructs/delivery/deployment';
import { SecretStore } from '../../constructs/delivery/external-secrets';
import { defineKind } from '../../constructs/platform/custom-resources';
import { KvEngine } from '../../constructs/vault/engines/kv-engine';
import { asked } from '../../constructs/vault/engines/kv-field';
import { Workload, type WorkloadProps } from '../../constructs/vault/workload';
import { parseEnvironment } from '../../environments/environment';
import { local } from '../../environments/local';
import { needsOfDeliveries } from '../../stacks/deliveries';
import { misplacedObjects } from '../../stacks/object-owners';
import { synthesizeAll } from '../all-stacks';

function shop(props: Partial<WorkloadProps> = {}) {
  const stack = new TerraformStack(Testing.app(), 'shop');
  const keys = new KvEngine(stack, 'kv', { path: 'shop' }).secret('keys', { fields: { api_key: asked } });
  const app = new Workload(stack, 'app', { namespace: 'shop', serviceAccount: 'app', ...props });
  const needs = () =>
    needsOfDeliveries(parseEnvironment({ ...local, namespaces: { shop: { owner: 'shop' } } }), stack.node.findAll());
  const deliver = (by: 'operator' | 'agent' | 'csi' | 'store') => {
    keys.deliver(app, { as: 'keys', by: by === 'store' ? new SecretStore(app) : by, onChange: 'reloads-itself' });
    return needs();
  };
  return { stack, app, needs, deliver };
}
const ways = ['operator', 'agent', 'csi', 'store'] as const;
const program = { image: 'registry.example.org/shop:1.0', port: 8080 };

test('an environment has only the operators that its deliveries use', () => {
  expect(ways.map((by) => shop().deliver(by).operators)).toEqual([
    ['vault-secrets-operator'],
    [],
    ['secrets-store-csi-driver'],
    ['external-secrets'],
  ]);
});

test('a namespace can connect to Vault only if its pods do that themselves', () => {
  expect(ways.filter((by) => shop().deliver(by).environment.namespaces['shop']!.vault)).toEqual(['agent']);
  const { app, needs } = shop();
  new Deployment(app, { ...program, callsVault: true });
  expect(needs().environment.namespaces['shop']!.vault).toBe(true);
});

test('a Deployment needs a namespace of the environment, also without deliveries', () => {
  const { app, needs } = shop({ namespace: 'other' });
  new Deployment(app, program);
  expect(needs).toThrow("'other' is not a namespace of this environment.");
});

test('objects that Argo CD may not create, or that no operator serves, are refused', () => {
  expect(() => shop({ argoApplication: 'shop' }).deliver('csi')).toThrow("by: Argo CD deploys 'shop', and cannot");
  const store = defineKind('external-secrets.io/v1beta1', 'SecretStore', z.strictObject({}));
  expect(() => addResources(shop().app, store('old', {}))).toThrow(
    'SecretStore old: External Secrets no longer serves',
  );
});

test('the access report has the deliveries of every way', () => {
  const copies = copiesOf(synthesizeAll().stacks.filter(({ environment }) => environment.name === 'prod'));
  expect(Object.fromEntries(copies.map(({ secret, by, path }) => [secret, `${by}: ${path}`]))).toMatchObject({
    'legacy-config': 'Vault Agent: ecommerce/data/legacy-app/config',
    'milk-tracker-tls': 'cert-manager: smart-dairy/pki_int/sign/milk-tracker',
    'sample-db': 'CSI driver: ecommerce-db/creds/ecommerce-readonly',
    smtp: 'External Secrets Operator: ecommerce/data/notification-service/config',
  });
});

test('a namespace has one tenant, and an object has one owner', () => {
  const mistakes = (...tenants: readonly ReturnType<typeof shop>[]) =>
    misplacedObjects(
      shop().needs().environment,
      tenants.flatMap(({ stack }) => stack.node.findAll()),
    ).join();
  const [first, second] = [shop(), shop({ serviceAccount: 'other' })];
  for (const { app } of [first, second]) new Deployment(app, program);
  expect(mistakes(first)).toBe('');
  expect(mistakes(first, second)).toContain("both have the namespace 'shop'");
  new Deployment(
    new Workload(first.stack, 'git', {
      namespace: 'shop',
      serviceAccount: 'git',
      deployment: 'app',
      argoApplication: 'app',
    }),
    program,
  );
  expect(mistakes(first)).toContain("both have the Deployment 'shop/app'");
});

test('an operator can renew the token of a workload without the policy default', () => {
  const { app, deliver } = shop({ defaultPolicy: false });
  deliver('operator');
  expect(app.grants.map(({ path }) => path)).toContain('auth/token/renew-self');
});

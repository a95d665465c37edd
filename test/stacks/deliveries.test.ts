import { TerraformStack, Testing } from 'cdktf';
import { z } from 'zod';
import { copiesOf } from '../../checks/access/copies';
import type { EnvironmentInput } from '../../config/environment';
import { addResources } from '../../constructs/delivery/delivery';
import { Deployment } from '../../constructs/delivery/deployment';
import { SecretStore } from '../../constructs/delivery/external-secrets';
import { WorkloadRole } from '../../constructs/delivery/workload-role';
import { defineKind, ResourceSet } from '../../constructs/platform/custom-resources';
import { KvEngine } from '../../constructs/vault/engines/kv-engine';
import { asked } from '../../constructs/vault/engines/kv-field';
import { Workload, type WorkloadProps } from '../../constructs/vault/workload';
import { local } from '../../environments/local';
import { prod } from '../../environments/prod';
import { needsOfDeliveries } from '../../stacks/deliveries';
import { misplacedObjects } from '../../stacks/object-owners';
import { synthesize } from '../../synth/synthesize';
import { synthesizeAll } from '../all-stacks';
import { parseEnvironment } from '../example/project';

function shop(props: Partial<WorkloadProps> = {}) {
  const stack = new TerraformStack(Testing.app(), 'shop');
  const keys = new KvEngine(stack, 'kv', { path: 'shop' }).secret('keys', { fields: { api_key: asked } });
  const app = new Workload(stack, 'app', { namespace: 'shop', serviceAccount: 'app', ...props });
  const needs = (settings: Partial<EnvironmentInput> = {}) =>
    needsOfDeliveries(
      parseEnvironment({ ...local, namespaces: { shop: { owner: 'shop' } }, ...settings }),
      stack.node.findAll(),
    );
  const deliver = (by: 'operator' | 'agent' | 'csi' | 'store') => {
    keys.deliver(app, { as: 'keys', by: by === 'store' ? new SecretStore(app) : by, onChange: 'reloads-itself' });
    return needs();
  };
  return { stack, keys, app, needs, deliver };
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

test('the operator of a former way stays', () => {
  const { operators, environment } = shop().needs({ formerWays: ['operator', 'csi', 'store'] });
  expect(operators).toEqual(['vault-secrets-operator', 'external-secrets', 'secrets-store-csi-driver']);
  expect(environment.cluster.nodeAgentNamespaces).toContain('secrets-store-csi-driver');
});

test('the pods of a workload with an IAM role can connect to the agent that has its credentials', () => {
  const { app, needs } = shop();
  expect(needs().environment.namespaces['shop']!.connects).toEqual({});
  new WorkloadRole(app, { cluster: 'strongroom-local' });
  expect(needs().environment.namespaces['shop']!.connects).toEqual({ 80: ['169.254.170.23/32'] });
});

test('a store needs a workload, and is open only to namespaces of the environment', () => {
  const { stack, app, needs } = shop();
  expect(() => new SecretStore(stack as never, 'store')).toThrow('SecretStore: login: Give a Workload');
  new SecretStore(app, 'shared', ['shop', 'kube-system']);
  expect(misplacedObjects(needs().environment, stack.node.findAll())).toEqual([
    expect.stringContaining("'kube-system' is not a namespace of this environment."),
  ]);
});

test('small pods count against the number of pods in their namespace', () => {
  const { app, needs } = shop();
  new Deployment(app, { ...program, replicas: 100, cpuMillis: 10, memoryMiB: 32 });
  expect(needs).toThrow('Set namespaces.shop.cpu to at least 5');
});

test('a secret cannot be a plain variable of a Deployment', () => {
  expect(
    () =>
      new Deployment(shop().app, {
        ...program,
        env: { USE_TOKEN: 'true', PRIVATE_KEY: '/run/key', API_KEY: '/run/secrets/keys/apiKey' },
      }),
  ).not.toThrow();
  for (const value of ['x', '/hunter2', '/Xq3/pT9a']) {
    expect(() => new Deployment(shop().app, { ...program, env: { DB_PASSWORD: value } })).toThrow(
      'env.DB_PASSWORD: would be visible in code, plans and state.',
    );
  }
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

test('an image that admission would deny is refused', () => {
  const { app, needs } = shop();
  new Deployment(app, program);
  expect(() => needs({ admission: {} })).toThrow(
    `shop/app/Deployment: The cluster would refuse the image '${program.image}'.`,
  );
  expect(() => needs({ admission: { registries: ['registry.example.org'] } })).not.toThrow();
});

test('a namespace must have room for all pods, their agents, and one more pod', () => {
  const { app, needs, deliver } = shop();
  new Deployment(app, { ...program, replicas: 3, memoryMiB: 2048, cpuMillis: 1000 });
  expect(needs).not.toThrow();
  expect(() => deliver('agent')).toThrow(/shop\.cpu to at least 5 .*\n.*shop\.memoryGiB to at least 9 /);
});

test('no way owns the service account of pods that somebody else creates', () => {
  for (const by of ['operator', 'csi', 'store'] as const) {
    const { stack, deliver } = shop({ serviceAccount: 'keys' });
    deliver(by);
    const { objects } = stack.node.children.find((one) => one instanceof ResourceSet)!;
    expect(objects.map(({ kind }) => kind)).not.toContain('ServiceAccount');
  }
});

const copy = { as: 'keys', onChange: 'reloads-itself' } as const;

test.each([
  ['app', "shop/other: shop/app has the service account 'shop/app' already."],
  ['other', "shop/other: shop/app has the Kubernetes Secret 'shop/keys' already."],
])('a conflict with the service account %s names both workloads', (serviceAccount, message) => {
  const { stack, keys, deliver } = shop();
  deliver('operator');
  expect(() => keys.deliver(new Workload(stack, 'other', { namespace: 'shop', serviceAccount }), copy)).toThrow(
    message,
  );
});

test('a store must exist in the environment, and reads one engine', () => {
  const { stack, keys, app, needs } = shop();
  const by = new SecretStore(
    new Workload(stack, 'git', { namespace: 'shop', serviceAccount: 'git', argoApplication: 'git' }),
  );
  keys.deliver(app, { ...copy, by });
  expect(needs).toThrow("by: Argo CD would create the store 'git'.");
  new SecretStore(new Workload(stack, 'lost', { namespace: 'other', serviceAccount: 'lost' }));
  expect(() => needs({ gitops: {} })).toThrow("'other' is not a namespace of this environment.");
  const more = new KvEngine(stack, 'more', { path: 'more' }).secret('keys', { fields: { api_key: asked } });
  expect(() => more.deliver(app, { ...copy, as: 'more', by })).toThrow("the store 'git' reads another engine already.");
});

test('without Argo CD, alert receivers are delivered, and Helm can remove the last delivery of a tenant', () => {
  const namespaces = { ...prod.namespaces, kgc: { owner: 'kgc' } };
  const { stacks } = synthesize({ environments: [parseEnvironment({ ...prod, gitops: false, namespaces })] });
  const [gitops, kgc] = ['tenant-gitops', 'tenant-kgc'].map((name) => stacks.find(({ part }) => part === name)!);
  expect(String(gitops!.resources('helm_release')[0]?.config['values'])).toContain('alert-receivers');
  expect([kgc!.resources('helm_release'), kgc!.uses('helm')]).toEqual([[], true]);
});

test('Helm can remove the last alert receiver, although no namespace of the environment is its tenant’s', () => {
  const environment = parseEnvironment({ ...prod, gitops: false, monitoring: false, namespaces: {} });
  const gitops = synthesize({ environments: [environment] }).stacks.find(({ part }) => part === 'tenant-gitops')!;
  expect([gitops.resources('helm_release'), gitops.uses('helm')]).toEqual([[], true]);
});

import { ArgoApplication } from '../../../constructs/delivery/argo-application';
import { Delivery } from '../../../constructs/delivery/delivery';
import { Deployment } from '../../../constructs/delivery/deployment';
import { SecretStore } from '../../../constructs/delivery/external-secrets';
import { ExternalSecretsOperator } from '../../../constructs/delivery/external-secrets-operator';
import { KvEngine } from '../../../constructs/vault/engines/kv-engine';
import { asked } from '../../../constructs/vault/engines/kv-field';
import { Workload, type WorkloadProps } from '../../../constructs/vault/workload';
import { Template } from '../../template';
import { releaseValues } from '../platform/release-values';

const tracker = { namespace: 'shop', serviceAccount: 'tracker' };

/** Delivers a secret to the workload `shop-tracker`, with the login of a store. */
const delivered = (props: Partial<WorkloadProps> = {}, login?: WorkloadProps) => {
  let applications: readonly ArgoApplication[] = [];
  const template = Template.of((stack) => {
    const kv = new KvEngine(stack, 'kv', { path: 'shop' });
    const app = new Workload(stack, 'shop-tracker', { ...tracker, ...props });
    const store = login ? new Workload(stack, 'shop-store', login) : app;
    if (login) kv.grantReadBelow(store, 'carriers');
    const by = new SecretStore(store);
    kv.secret('keys', { fields: { api_key: asked, url: asked } }).deliver(app, {
      as: 'keys',
      fields: ['api_key'],
      by,
      onChange: 'reloads-itself',
    });
    new Deployment(app, { image: 'registry.example.org/tracker:1.0.0', port: 8080 });
    const constructs = stack.node.findAll();
    applications = constructs.filter((one) => one instanceof ArgoApplication);
    const [mistake] = constructs.filter((one) => one instanceof Delivery).flatMap(({ node }) => node.validate());
    if (mistake) throw new Error(mistake);
  });
  return { template, applications };
};

test('a secret is copied with the login of the store, and without what would make Argo CD delete the copy', () => {
  const { template } = delivered();
  const { resources } = releaseValues(template.resource('helm_release'));
  const [store, secret] = ['SecretStore', 'ExternalSecret'].map((kind) =>
    resources.find((resource: { kind: string }) => resource.kind === kind),
  );
  const role = template.resource('vault_kubernetes_auth_backend_role');
  expect(store.spec.provider.vault).toMatchObject({
    path: 'shop',
    auth: {
      kubernetes: {
        mountPath: role['backend'],
        role: role['role_name'],
        serviceAccountRef: { name: 'tracker', audiences: [role['audience']] },
      },
    },
  });
  expect(secret).toMatchObject({
    apiVersion: 'external-secrets.io/v1',
    metadata: { name: 'keys', namespace: 'shop' },
    spec: {
      secretStoreRef: { name: store.metadata.name },
      target: { name: 'keys', template: { metadata: {} } },
      data: [{ secretKey: 'api_key', remoteRef: { key: 'keys', property: 'api_key' } }],
    },
  });
});

test('objects of an application of Argo CD are not applied by Terraform', () => {
  const { template, applications } = delivered({ argoApplication: 'tracker' });
  expect(template.resources('helm_release')).toEqual([]);
  const [application, ...others] = applications;
  expect([application!.name, application!.namespace, others]).toEqual(['tracker', 'shop', []]);
  expect(application!.objects.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(['SecretStore', 'ExternalSecret', 'Deployment']),
  );
});

test('a store that cannot read the secret is refused', () => {
  expect(() => delivered({}, { namespace: 'shop', serviceAccount: 'store' })).toThrow(
    "by: the policy 'shop-store' of the SecretStore 'store' does not allow to read 'shop/data/keys'. Grant it.",
  );
  expect(() => delivered({}, { namespace: 'billing', serviceAccount: 'store' })).toThrow(
    "by: the SecretStore 'store' is in the namespace 'billing'. Create one in 'shop'.",
  );
});

test('the operator can log in with the service accounts of stores only', () => {
  const template = Template.of((stack) => {
    const chart = { repository: 'https://charts.example.org', chart: 'external-secrets', version: '2.9.0' };
    new ExternalSecretsOperator(stack, 'operator', { chart, logins: { shop: ['tracker'] } });
  });
  expect(releaseValues(template.resource('helm_release')).rbac.serviceAccountTokenCreate).toBe(false);
  expect(template.resource('kubernetes_role_v1')).toMatchObject({
    metadata: { namespace: 'shop' },
    rule: [{ resources: ['serviceaccounts/token'], resource_names: ['tracker'], verbs: ['create'] }],
  });
});

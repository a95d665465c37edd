import { Environment } from '@marcbachmann/cel-js';
import { synthesizeAll } from '../../all-stacks';
import type { Block } from '../../template';
import { admitted, generalNode, type PodRequest, refused, vaultNode } from './pod-requests';
import { releaseValues } from './release-values';

interface Policy {
  readonly paramKind?: object;
  readonly matchConstraints: { readonly resourceRules: readonly { operations: string[]; resources: string[] }[] };
  readonly matchConditions?: readonly { readonly expression: string }[];
  readonly variables?: readonly { readonly name: string; readonly expression: string }[];
  readonly validations: readonly { readonly expression: string; readonly message: string }[];
}
interface Binding {
  readonly policyName: string;
  readonly matchResources?: {
    readonly namespaceSelector: { readonly matchExpressions: readonly { readonly values: readonly string[] }[] };
  };
  readonly paramRef?: { readonly selector: { readonly matchLabels: Readonly<Record<string, string>> } };
}
type Request = Omit<PodRequest, 'resource'> & { readonly resource: string; readonly user?: string };

const resources: readonly { readonly kind: string; readonly metadata: Block; readonly spec: object }[] = synthesizeAll()
  .stacks.find(({ name }) => name === 'prod-platform')!
  .resources('helm_release')
  .flatMap(({ config }) => releaseValues(config).resources ?? []);
const nodes = [
  { metadata: { name: vaultNode, labels: { dedicated: 'vault' } } },
  { metadata: { name: generalNode, labels: {} } },
];
const cel = new Environment({ enableOptionalTypes: true, unlistedVariablesAreDyn: true });

/** Messages of the policies that refuse a request, decided as the API server does. test/e2e/cluster-access.ts asks a real one. */
function refusals(request: Request): readonly string[] {
  return resources.flatMap(({ kind, spec }) => {
    if (kind !== 'ValidatingAdmissionPolicyBinding') return [];
    const binding = spec as Binding;
    const policy = resources.find(
      (one) => one.kind === 'ValidatingAdmissionPolicy' && one.metadata['name'] === binding.policyName,
    );
    return violations(policy!.spec as Policy, binding, request);
  });
}

function violations(policy: Policy, binding: Binding, request: Request): readonly string[] {
  const { object, oldObject, namespace, resource, user = 'developer' } = request;
  const operation = oldObject ? 'UPDATE' : 'CREATE';
  const applies = policy.matchConstraints.resourceRules.some(
    ({ operations, resources: names }) => operations.includes(operation) && names.includes(resource),
  );
  const trusted = binding.matchResources?.namespaceSelector.matchExpressions.flatMap(({ values }) => values) ?? [];
  if (!applies || trusted.includes(namespace)) return [];
  const kind = { kind: object['kind'] };
  const context = { object, oldObject, request: { operation, kind, userInfo: { username: user } } };
  const isTrue = (expression: string, more: object = {}) => cel.evaluate(expression, { ...context, ...more }) === true;
  if (!(policy.matchConditions ?? []).every(({ expression }) => isTrue(expression))) return [];
  const variables = Object.fromEntries(
    (policy.variables ?? []).map(({ name, expression }) => [name, cel.evaluate(expression, context)]),
  );
  const selected = Object.entries(binding.paramRef?.selector.matchLabels ?? {});
  const params = nodes.filter(({ metadata }) =>
    selected.every(([key, value]) => (metadata.labels as Block)[key] === value),
  );
  return (policy.paramKind ? params : [{}]).flatMap((one) =>
    policy.validations
      .filter(({ expression }) => !isTrue(expression, { variables, params: one }))
      .map(({ message }) => message),
  );
}

/** Expects that each of these rules refuses a request. So the test fails if one is removed. */
function expectRefused(request: Request): void {
  expect(refusals(request)).toHaveLength(request.rules ?? 1);
}

test.each(refused)('a pod of a tenant is refused if it $what', (request) => {
  expectRefused(request);
  expect(refusals({ ...request, namespace: 'vault' })).toEqual([]);
});

test.each(admitted)('a pod is admitted if it $what', (request) => {
  expect(refusals(request)).toEqual([]);
});

describe('labels and taints of nodes', () => {
  const [kubelet, agent] = ['system:node:general-node', 'system:serviceaccount:kube-system:ebs-csi-node-sa'];
  const [label, taint] = [{ dedicated: 'vault' }, { key: 'dedicated', value: 'vault', effect: 'NoSchedule' }];
  const node = (labels: object, taints?: readonly object[]) => ({
    kind: 'Node',
    metadata: { name: generalNode, labels: { zone: 'a', ...labels } },
    spec: taints ? { taints } : {},
  });
  const change = (user: string, oldObject: Block, object: Block, resource = 'nodes') => ({
    ...{ what: '', namespace: '', resource, user, oldObject, object },
  });

  test.each([kubelet, agent])('a node cannot pretend to be one of Vault', (user) => {
    expectRefused(change(user, node({}), node(label)));
    expectRefused(change(user, node({}), node(label), 'nodes/status'));
    expect(refusals(change(user, node({}), node({ other: 'label' })))).toEqual([]);
  });

  test("an agent on a node cannot remove the taint of Vault's nodes", () => {
    expectRefused(change(agent, node(label, [taint]), node(label)));
    const starting = { key: 'ebs.csi.aws.com/agent-not-ready', effect: 'NoExecute' };
    expect(refusals(change(agent, node(label, [taint, starting]), node(label, [taint])))).toEqual([]);
  });

  test('EKS can change both', () => {
    expect(refusals(change('eks:node-manager', node({}), node(label, [taint])))).toEqual([]);
  });
});

test('a service account cannot change the releases of Helm', () => {
  const write = (user: string, name: string, labels: object = {}) => ({
    ...{ what: '', namespace: 'vault', resource: 'configmaps', user },
    object: { kind: 'ConfigMap', metadata: { name, labels } },
  });
  const [account, release] = ['system:serviceaccount:vault:app', 'sh.helm.release.v1.vault.v2'];
  expectRefused(write(account, release));
  expectRefused(write(account, 'another-name', { owner: 'helm', name: 'vault' }));
  expect(refusals(write(account, 'settings', { owner: 'shop' }))).toEqual([]);
  expect(refusals(write('arn:aws:sts::111122223333:assumed-role/apply/job', release, { owner: 'helm' }))).toEqual([]);
});

test('an operator that can create Secrets cannot get the token of another service account', () => {
  const create = (type: string) => ({
    ...{
      what: '',
      namespace: 'kube-system',
      resource: 'secrets',
      user: 'system:serviceaccount:cert-manager:cert-manager',
    },
    object: { kind: 'Secret', metadata: { name: 'any' }, type },
  });
  expectRefused(create('kubernetes.io/service-account-token'));
  expect(refusals(create('kubernetes.io/tls'))).toEqual([]);
});

test('nothing of Vault can be public', () => {
  const scheme = 'service.beta.kubernetes.io/aws-load-balancer-scheme';
  const create = (kind: 'Ingress' | 'Service', namespace: string, annotations: object = {}, spec: object = {}) => ({
    ...{ what: '', namespace, resource: kind === 'Ingress' ? 'ingresses' : 'services' },
    object: { kind, metadata: { name: 'vault', namespace, annotations }, spec },
  });
  expectRefused(create('Ingress', 'vault'));
  const balanced = { type: 'LoadBalancer', loadBalancerClass: 'service.k8s.aws/nlb' };
  expectRefused(create('Service', 'vault', { [scheme]: 'internet-facing' }, balanced));
  expectRefused(create('Service', 'vault', { [scheme.replace('scheme', 'internal')]: 'false' }, balanced));
  expectRefused(create('Service', 'vault', { [scheme]: 'internal' }, { type: 'LoadBalancer' }));
  expect(refusals(create('Service', 'vault', { [scheme]: 'internal' }, balanced))).toEqual([]);
  expect(refusals(create('Service', 'vault'))).toEqual([]);
  expect(refusals(create('Ingress', 'shop'))).toEqual([]);
});

import { isDeepStrictEqual } from 'node:util';
import { checkStacks } from '../../checks/guardrails/check';
import { notChecked } from '../../checks/guardrails/not-checked';
import { settings } from '../../checks/guardrails/rules/helm-values';
import { objectsOf, printsItsValues } from '../../checks/owners/kubernetes-objects';
import type { EnvironmentInput } from '../../config/environment';
import { customResources } from '../../synth/custom-resources';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { blocks, leaves } from '../../synth/terraform-json';
import { chartsOf } from '../../toolkit/review/list';
import { allControllers, guest, synthesizeOnly } from '../existing-platform';

const everything = {
  ...guest,
  tenants: ['shop'],
  network: { clientCidrs: ['10.200.0.0/16'] },
  vault: { nodes: 3, loadBalancer: { hostname: 'vault.acme.test' } },
  ingress: {
    certificateArns: ['arn:aws:acm:ap-southeast-1:444455556666:certificate/1234abcd-12ab-34cd-56ef-1234567890ab'],
  },
  gitops: { repository: 'https://git.acme.test/platform.git' },
} satisfies EnvironmentInput;
const installing = synthesizeOnly(everything);
const given = synthesizeOnly({ ...everything, existing: { ...guest.existing, controllers: allControllers } });

const own = { 'strongroom-environment': 'guest' };
const all = (stacks: readonly SynthesizedStack[], type: string) => stacks.flatMap((stack) => stack.resources(type));
const namespacesOf = (stacks: readonly SynthesizedStack[]) =>
  all(stacks, 'kubernetes_namespace_v1').map(({ config }) => String(blocks(config['metadata'])[0]!['name']));

// biome-ignore lint/suspicious/noExplicitAny: every kind has its own shape.
type Body = any;
const isLimited = (selector: Body) => isDeepStrictEqual({ ...selector, ...own }, selector);
const onlyReads = ({ verbs }: Body) => verbs.every((verb: string) => ['get', 'list', 'watch'].includes(verb));
const ofGatekeeper = ({ api_groups: [group] }: Body) => /gatekeeper\.sh$|^apiextensions/.test(group);

/** Each kind without a namespace, and what makes one harmless for other teams. A kind that is not here fails the test. */
const harmless: Readonly<Record<string, (body: Body, ours: readonly string[]) => boolean>> = {
  kubernetes_namespace_v1: ({ metadata }) => isLimited(metadata.labels),
  kubernetes_storage_class_v1: ({ metadata }) => !metadata.annotations,
  kubernetes_priority_class_v1: (body) => !body.global_default && body.preemption_policy === 'Never',
  kubernetes_validating_webhook_configuration_v1: ({ webhook }) =>
    webhook.every((one: Body) => isLimited(one.namespace_selector.match_labels)),
  kubernetes_cluster_role_v1: ({ metadata, rule }) =>
    !metadata.labels && rule.every((one: Body) => onlyReads(one) || ofGatekeeper(one)),
  kubernetes_cluster_role_binding_v1: ({ subject }, ours) =>
    subject.every(({ name, namespace }: Body) => name === 'strongroom-plan' || ours.includes(namespace)),
  // A binding decides where it applies, unless its objects have no namespace.
  ValidatingAdmissionPolicy: ({ spec }) =>
    !/"(nodes|namespaces|persistentvolumes)/.test(JSON.stringify(spec.matchConstraints)),
  ValidatingAdmissionPolicyBinding: ({ spec }) => isLimited(spec.matchResources?.namespaceSelector.matchLabels ?? {}),
  ConstraintTemplate: ({ spec }) => spec.targets[0].code[0].source.generateVAP === false,
  Constraint: ({ spec }) => isLimited(spec.match.namespaceSelector?.matchLabels ?? {}),
  IngressClass: ({ metadata }) => !metadata.annotations,
  IngressClassParams: ({ spec }) => spec.namespaceSelector !== undefined,
};

/** Each chart, and the values without which it would act on pods, Services or Ingresses of others. */
const charts: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
  'argo-cd': { createClusterRoles: false },
  'aws-load-balancer-controller': {
    enableServiceMutatorWebhook: false,
    'webhookConfig.disableIngressValidation': true,
    createIngressClassResource: false,
  },
  'cert-manager': { 'global.leaderElection.namespace': 'cert-manager' },
  'external-secrets': { processClusterExternalSecret: false, 'rbac.serviceAccountTokenCreate': false },
  gatekeeper: { disableValidatingWebhook: true, disableMutation: true },
  'kube-prometheus-stack': {
    'prometheusOperator.namespaces.additional.0': 'monitoring',
    'kube-state-metrics.namespaces.0': 'monitoring',
    'prometheusOperator.admissionWebhooks.enabled': false,
    'prometheusOperator.kubeletService.enabled': false,
    'kubernetesServiceMonitors.enabled': false,
  },
  'prometheus-blackbox-exporter': {},
  'secrets-store-csi-driver': {},
  vault: {},
  'vault-secrets-operator': {},
};

/** Returns the objects that could change the rules for namespaces that the stacks do not create. */
function reachingOthers(stacks: readonly SynthesizedStack[]): readonly string[] {
  const ours = namespacesOf(stacks);
  const judge = (kind: string, namespace: unknown, body: Body, what: string) => {
    const isHarmless = harmless[kind]?.(body, ours) ?? ours.includes(String(namespace));
    return isHarmless ? [] : [what];
  };
  return stacks
    .flatMap((stack) => stack.allResources())
    .flatMap((resource) => {
      const { type, config, path } = resource;
      if (type.startsWith('kubernetes_')) return judge(type, blocks(config['metadata'])[0]!['namespace'], config, path);
      if (type !== 'helm_release') return [];
      if (!ours.includes(String(config['namespace']))) return [path];
      if (printsItsValues(config)) {
        return objectsOf(config)!.flatMap(({ kind, name, namespace, body }) => {
          const isConstraint = String(body['apiVersion']).startsWith('constraints.');
          return judge(isConstraint ? 'Constraint' : kind, namespace, body, `${kind}/${name}`);
        });
      }
      const needed = charts[String(config['chart']).replace(/^.*\/|-v?\d.*$/g, '')];
      const has = ([key, value]: readonly [string, unknown]) =>
        settings(resource).some((one) => one.path === key && one.value === value);
      return needed && Object.entries(needed).every(has) ? [] : [path];
    });
}

test('in a shared cluster, no object changes the rules for the namespaces of others', () => {
  expect(
    chartsOf(installing.stacks)
      .map(({ name }) => name)
      .sort(),
  ).toEqual(Object.keys(charts));
  expect(reachingOthers(installing.stacks)).toEqual([]);
  expect(reachingOthers(given.stacks)).toEqual([]);
});

test('in a cluster of its own, the same environment sets rules for all namespaces', () => {
  const cluster = { nodeGroups: { general: { instanceTypes: ['m6i.xlarge'], min: 2, desired: 2, max: 2 } } };
  const { stacks } = synthesizeOnly({ ...everything, existing: { network: guest.existing.network }, cluster });
  expect(reachingOthers(stacks)).toEqual(
    expect.arrayContaining([
      'guest-platform/default-namespace/Quota',
      'guest-admission/admission/Release/Resource',
      'guest-monitoring/prometheus/Release/Resource',
      'guest-operations/falco/Release/Resource',
      'K8sAllowedReposv2/k8sallowedreposv2',
      'ValidatingAdmissionPolicy/node-labels',
      'ValidatingAdmissionPolicyBinding/host-access',
    ]),
  );
});

test('the stacks of the VPC and the cluster are gone, and the others find the cluster by its name', () => {
  const { stacks } = installing;
  expect(
    stacks
      .map(({ part }) => part)
      .sort()
      .join(' '),
  ).toBe('admission bootstrap gitops monitoring operations platform seal snapshots tenant-shop vault vault-server');
  const names = [
    ...stacks
      .flatMap((stack) => [...stack.data('aws_eks_cluster'), ...stack.allEphemeral()])
      .map(({ config }) => config['name']),
    ...all(stacks, 'aws_eks_pod_identity_association').map(({ config }) => config['cluster_name']),
  ];
  expect(new Set(names)).toEqual(new Set(['shared']));
  const roles = all(stacks, 'aws_iam_role').map(({ config }) => config);
  expect(roles.map(({ name }) => name)).toContain('strongroom-guest-shop-agent');
  expect(roles.find(({ name }) => name === 'strongroom-guest-vault')!['assume_role_policy']).toContain(
    'data.aws_iam_openid_connect_provider.',
  );
  expect(stacks.find(({ part }) => part === 'platform')!.dependencies).toEqual(['guest-bootstrap']);
  expect(stacks.find(({ part }) => part === 'tenant-shop')!.dependencies).toContain('guest-platform');
});

test('jobs that plan read no object in the namespaces of others', () => {
  const planner = (type: string) =>
    all(installing.stacks, type)
      .map(({ config }) => config as Body)
      .filter(({ metadata }) => metadata.name === 'strongroom-plan');
  const kindsOf = ({ rule }: Body) => rule.flatMap(({ resources }: Body) => resources);
  expect(planner('kubernetes_cluster_role_v1').flatMap(kindsOf).sort().join(' ')).toBe(
    'clusterrolebindings clusterroles namespaces priorityclasses storageclasses validatingwebhookconfigurations',
  );
  const readable = planner('kubernetes_role_v1').filter((role) => kindsOf(role).includes('networkpolicies'));
  expect(readable.map(({ metadata }) => metadata.namespace).sort()).toEqual(namespacesOf(installing.stacks).sort());
});

test('guardrails and warnings find nothing, and those that are up to the owner are named', () => {
  for (const { stacks, project, warnings } of [installing, given]) {
    expect(checkStacks(stacks, project).findings.map(({ path, fix }) => `${path}: ${fix}`)).toEqual([]);
    expect(warnings).toEqual([]);
  }
  expect(notChecked(given.environment)).toContainEqual({ rule: 'SR-K8S-02', for: 'existing.cluster' });
});

test('existing controllers are not installed, and get what they need', () => {
  const { stacks } = given;
  expect(
    chartsOf(stacks)
      .map(({ name }) => name)
      .sort(),
  ).toEqual(['argo-cd', 'gatekeeper', 'vault']);
  expect(namespacesOf(stacks).sort().join(' ')).toBe('argocd gatekeeper-system secrets-store-csi-driver shop vault');
  const callersOf = (name: string, namespace: string) =>
    all(stacks, 'kubernetes_network_policy_v1')
      .map(({ config }) => config as Body)
      .filter(({ metadata }) => metadata.name === name && metadata.namespace === namespace)
      .flatMap(({ spec }) => leaves(spec.ingress))
      .flatMap(({ path, value }) => (path.endsWith('metadata.name') ? [value] : []));
  expect(callersOf('vault-server', 'vault')).toEqual(['vso', 'eso', 'metrics']);
  expect(callersOf('connections', 'shop')).toEqual(['metrics']);
  expect(all(stacks, 'kubernetes_role_binding_v1').flatMap(({ config }) => config['subject'])).toContainEqual({
    kind: 'ServiceAccount',
    name: 'reader',
    namespace: 'eso',
  });
  const objects: readonly Body[] = customResources(stacks);
  const monitors = objects.filter(({ apiVersion }) => apiVersion.startsWith('monitoring.'));
  expect(new Set(monitors.map(({ kind, metadata }) => `${kind} ${metadata.labels?.release}`))).toEqual(
    new Set(['PrometheusRule metrics', 'ServiceMonitor metrics', 'PodMonitor metrics']),
  );
  expect(objects.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['VaultConnection', 'IngressClass']));
});

test('without dedicated nodes, Vault runs on any node, and its volumes have the given key', () => {
  const volumeKeyArn = 'arn:aws:kms:ap-southeast-1:444455556666:key/1234abcd-12ab-34cd-56ef-1234567890ab';
  const cluster = { name: 'shared', dedicatedNodes: false, volumeKeyArn };
  const { stacks } = synthesizeOnly({
    ...guest,
    existing: { ...guest.existing, cluster },
    monitoring: false,
    compliance: false,
  });
  const selectors = (of: readonly SynthesizedStack[]) =>
    all(of, 'helm_release')
      .flatMap(settings)
      .filter(({ path }) => path === 'server.nodeSelector.dedicated');
  expect([selectors(installing.stacks).length, selectors(stacks).length]).toEqual([1, 0]);
  expect(all(stacks, 'kubernetes_storage_class_v1')[0]!.config['parameters']).toMatchObject({
    encrypted: 'true',
    kmsKeyId: volumeKeyArn,
  });
});

import { failure, ok, warning } from '../../../../checks/compliance/finding';
import type { Environment } from '../../../../config/environment';
import { ownLabels, platform } from '../../../../stacks/names';
import { customResources } from '../../../../synth/custom-resources';
import type { SynthesizedStack } from '../../../../synth/synthesized-stack';
import { blocks } from '../../../../synth/terraform-json';
import { type KubernetesObject, kubectlOf } from '../../../clients/kubectl';
import type { Target } from '../../../context';
import type { Check } from '../../../operate/doctor/check';
import { nodes } from '../../../operate/doctor/checks/cluster';
import { chartsOf } from '../../../review/list';
import { inExistingCluster } from './existing-cluster';

type Listed = KubernetesObject & {
  readonly spec?: {
    readonly template?: { readonly spec?: { readonly containers?: readonly { readonly args?: readonly string[] }[] } };
  };
};

async function list(target: Target, ...what: readonly string[]): Promise<readonly Listed[]> {
  return (await (await kubectlOf(target)).get<{ readonly items: readonly Listed[] }>(...what)).items;
}

const namesOf = (objects: readonly Listed[]) => objects.map(({ metadata }) => metadata.name);
const runsVault = (environment: Environment) => inExistingCluster(environment) && !environment.existing.vault;

const storage: Check = {
  id: 'storage',
  why: 'Vault and Prometheus keep their data on volumes of the EBS CSI driver.',
  concerns: (environment) =>
    runsVault(environment) || (inExistingCluster(environment) && environment.monitoring !== false),
  run: async (context) =>
    namesOf(await list(context, 'csidrivers')).includes('ebs.csi.aws.com')
      ? ok('ebs.csi.aws.com')
      : failure('the cluster has no driver ebs.csi.aws.com', 'ask its owner for the add-on aws-ebs-csi-driver'),
};

const agents: Check = {
  id: 'node-agents',
  why: 'Kubernetes accepts network policies even if nothing enforces them. Pods of tenants get their IAM roles from an agent.',
  concerns: inExistingCluster,
  run: async (context) => {
    const { environment, stacks } = context;
    const sets = await list(context, 'daemonsets', '--all-namespaces');
    const needsAgent = stacks.some((stack) => stack.resources('aws_eks_pod_identity_association').length > 0);
    const enforcer = sets.find(
      ({ metadata, spec }) =>
        ['calico-node', 'cilium'].includes(metadata.name) ||
        spec?.template?.spec?.containers?.some(({ args }) => args?.includes('--enable-network-policy=true')),
    );
    if (needsAgent && !namesOf(sets).includes('eks-pod-identity-agent')) {
      return failure('the cluster has no eks-pod-identity-agent', 'ask its owner for the add-on of this name');
    }
    if (enforcer) return ok(`${enforcer.metadata.name} enforces network policies`);
    return (environment.production ? failure : warning)(
      'neither the VPC CNI, Calico nor Cilium enforces network policies',
      `ask the cluster's owner to set enableNetworkPolicy in the add-on vpc-cni; to test another enforcer: npx strongroom verify ${environment.name}`,
    );
  },
};

/** Each controller: its field in `existing.controllers`, the chart that installs it, and a kind that it defines. */
const known = [
  ['certManager', 'cert-manager', 'certificates.cert-manager.io'],
  ['loadBalancer', 'aws-load-balancer-controller', 'targetgroupbindings.elbv2.k8s.aws'],
  ['prometheus', 'kube-prometheus-stack', 'prometheusrules.monitoring.coreos.com'],
  ['vaultSecretsOperator', 'vault-secrets-operator', 'vaultauths.secrets.hashicorp.com'],
  ['externalSecrets', 'external-secrets', 'externalsecrets.external-secrets.io'],
  ['csiDriver', 'secrets-store-csi-driver', 'secretproviderclasses.secrets-store.csi.x-k8s.io'],
] as const;

/** Programs that an environment can only install or leave out. */
const others = [
  ["set admission.enforcement to 'off'", 'gatekeeper', 'constrainttemplates.templates.gatekeeper.sh'],
  ['remove gitops', 'argo-cd', 'applications.argoproj.io'],
] as const;

const controllers: Check = {
  id: 'controllers',
  why: 'A second copy of a controller would compete with the first for the objects of all teams.',
  concerns: inExistingCluster,
  run: async (context) => {
    const { environment, stacks } = context;
    const kubectl = await kubectlOf(context);
    const kinds = (await kubectl.run('get', 'customresourcedefinitions', '-o', 'name'))
      .split('\n')
      .map((line) => line.split('/')[1]);
    const namespaces = await list(context, 'namespaces');
    const ours = namesOf(namespaces.filter((one) => isOwn(environment, one)));
    const installed = chartsOf(stacks).map(({ name }) => name);
    const releases = stacks.flatMap((stack) => stack.resources('helm_release'));
    // After the first apply, the kinds are those of the environment's own release.
    const isOurs = (chart: string) =>
      releases.some(
        ({ config }) =>
          new RegExp(`(^|/)${chart}(-v?\\d.*)?$`).test(String(config['chart'])) &&
          ours.includes(String(config['namespace'])),
      );
    const competes = (chart: string, kind: string) =>
      installed.includes(chart) && kinds.includes(kind) && !isOurs(chart);
    const given = environment.existing.controllers ?? {};
    const problems = new Map<string, string>();
    for (const [field, chart, kind] of known) {
      const controller = given[field];
      const namespace = controller && 'namespace' in controller && String(controller.namespace);
      if (competes(chart, kind))
        problems.set(
          `the cluster has ${chart} already`,
          `set existing.controllers.${field}, or delete the kinds that a former installation left`,
        );
      else if (controller && !kinds.includes(kind))
        problems.set(`the cluster lacks ${kind}`, `remove existing.controllers.${field}`);
      else if (namespace && !namesOf(namespaces).includes(namespace)) {
        problems.set(`the cluster has no namespace ${namespace}`, `correct existing.controllers.${field}.namespace`);
      }
    }
    for (const [fix, chart, kind] of others)
      if (competes(chart, kind)) problems.set(`the cluster has ${chart} already`, fix);
    if (problems.size > 0) return failure([...problems.keys()].join(', '), [...problems.values()].join('\n'));
    const charts = (isGiven: boolean) =>
      known
        .flatMap(([field, chart]) => ((isGiven ? given[field] : installed.includes(chart)) ? chart : []))
        .join(', ') || 'none';
    return ok(`existing: ${charts(true)}; installed by the environment: ${charts(false)}`);
  },
};

const names: Check = {
  id: 'cluster-names',
  why: 'The environment creates these objects, and destroy deletes them with all that they contain.',
  concerns: inExistingCluster,
  run: async (context) => {
    const { environment, stacks } = context;
    const namespaces = await list(context, 'namespaces');
    const wanted = declared(stacks, 'kubernetes_namespace_v1');
    const taken = namesOf(namespaces.filter((one) => !isOwn(environment, one))).filter((name) => wanted.includes(name));
    const problems = taken.map((name) => `namespace/${name}`);
    // These have no label. They are the environment's own once it has a namespace.
    if (!namespaces.some((one) => isOwn(environment, one))) {
      const classes = {
        storageclass: declared(stacks, 'kubernetes_storage_class_v1'),
        priorityclass: declared(stacks, 'kubernetes_priority_class_v1'),
        ingressclass: customResources(stacks, /IngressClass/).flatMap(({ kind, metadata }) =>
          kind === 'IngressClass' ? String(blocks(metadata)[0]?.['name']) : [],
        ),
      };
      for (const [kind, own] of Object.entries(classes)) {
        for (const name of namesOf(await list(context, kind))) if (own.includes(name)) problems.push(`${kind}/${name}`);
      }
    }
    if (problems.length === 0) return ok(`no conflict with ${wanted.join(', ')}`);
    const fixes = [
      'move a namespace of a team from namespaces to externalNamespaces, and name a controller in existing.controllers',
      ...(taken.includes(platform.vaultNamespace)
        ? ['if a Vault runs in the namespace vault, set existing.vault']
        : []),
      "ask the cluster's owner to rename anything else",
    ];
    return failure(`the cluster has ${problems.join(', ')} already`, fixes.join('\n'));
  },
};

/** What an existing cluster has inside. These checks use the current context of kubectl. */
export const clusterContents: readonly Check[] = [
  { ...nodes, concerns: runsVault },
  storage,
  agents,
  controllers,
  names,
];

function isOwn(environment: Environment, { metadata }: KubernetesObject): boolean {
  return Object.entries(ownLabels(environment)).every(([key, value]) => metadata.labels?.[key] === value);
}

function declared(stacks: readonly SynthesizedStack[], type: string): readonly string[] {
  return stacks
    .flatMap((stack) => stack.resources(type))
    .map(({ config }) => String(blocks(config['metadata'])[0]?.['name']));
}

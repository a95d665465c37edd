import type { Block } from '../../template';

/** A request to the API server that creates or changes a pod, or places it on a node. */
export interface PodRequest {
  readonly what: string;
  readonly namespace: string;
  /** `pods`, or a subresource. */
  readonly resource: 'pods' | 'pods/ephemeralcontainers' | 'pods/binding';
  readonly object: Block;
  /** The pod before an update. @default - the request creates an object */
  readonly oldObject?: Block;
  /** Number of rules that refuse the request. @default 1 */
  readonly rules?: number;
}

const container = { name: 'app', image: 'registry.example/app:1' };
const spec = { containers: [container] };

const create = (what: string, more: Block = {}, namespace = 'shop'): PodRequest => ({
  what,
  namespace,
  resource: 'pods',
  object: podOf({ ...spec, ...more }),
});
const secured = (securityContext: Block) => ({ containers: [{ ...container, securityContext }] });
const change = (what: string, more: Block, before: Block = {}, metadata: Block = {}): PodRequest => ({
  what,
  namespace: 'shop',
  resource: 'ephemeralContainers' in more ? 'pods/ephemeralcontainers' : 'pods',
  oldObject: podOf({ ...spec, ...before }),
  object: podOf({ ...spec, ...before, ...more }, metadata),
});

function podOf(podSpec: Block, metadata: Block = {}): Block {
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'app', ...metadata }, spec: podSpec };
}

function bind(what: string, node: string, namespace = 'shop'): PodRequest {
  const target = { apiVersion: 'v1', kind: 'Node', name: node };
  const object = { apiVersion: 'v1', kind: 'Binding', metadata: { name: 'app' }, target };
  return { what, namespace, resource: 'pods/binding', object };
}

const forVault = { key: 'dedicated', operator: 'Equal', value: 'vault', effect: 'NoSchedule' };
const hostDisk = { volumes: [{ name: 'disk', hostPath: { path: '/var/lib/kubelet' } }] };

/** Node with the label `dedicated=vault`, and another one. */
export const [vaultNode, generalNode] = ['vault-node', 'general-node'];

/** What an author of pods tries to read Vault's data. */
export const refused: readonly PodRequest[] = [
  create("tolerates the taint of Vault's nodes", { tolerations: [forVault] }),
  create('tolerates the taint with any value', { tolerations: [{ key: 'dedicated', operator: 'Exists' }] }),
  create('tolerates every taint', { tolerations: [{ operator: 'Exists' }] }),
  create('tolerates every taint that keeps new pods away', {
    tolerations: [{ operator: 'Exists', effect: 'NoSchedule' }],
  }),
  change('adds the toleration later', { tolerations: [forVault] }),
  create("names one of Vault's nodes", { nodeName: vaultNode }),
  bind("is bound to one of Vault's nodes", vaultNode),
  create('mounts files of the host', hostDisk),
  create("mounts Vault's disk", {
    volumes: [{ name: 'disk', awsElasticBlockStore: { volumeID: 'vol-0123456789abcdef0' } }],
  }),
  create('uses the network of the host', { hostNetwork: true }),
  create('sees the processes of the host', { hostPID: true }),
  create('shares memory with the host', { hostIPC: true }),
  create('has a privileged container', secured({ privileged: true })),
  create('has a privileged container that runs first', {
    initContainers: [{ ...container, name: 'first', securityContext: { privileged: true } }],
  }),
  create('can mount and trace, though it is not privileged', secured({ capabilities: { add: ['SYS_ADMIN'] } })),
  create('has all capabilities', secured({ capabilities: { add: ['ALL'] } })),
  change('gets a privileged container for debugging', {
    ephemeralContainers: [{ ...container, name: 'debug', securityContext: { privileged: true } }],
  }),
  // What `kubectl debug node/…` creates.
  {
    ...create('debugs a node', {
      ...{ nodeName: generalNode, hostNetwork: true, hostPID: true, hostIPC: true },
      ...{ tolerations: [{ operator: 'Exists' }], volumes: [{ name: 'host-root', hostPath: { path: '/' } }] },
    }),
    rules: 3,
  },
];

/** For namespaces with the Pod Security level `restricted`. */
const restricted = {
  securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
  ...secured({ allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] } }),
};

/** What must work. */
export const admitted: readonly PodRequest[] = [
  create('is an ordinary pod'),
  create('is restricted', restricted),
  create('mounts its own data', {
    volumes: [
      { name: 'data', persistentVolumeClaim: { claimName: 'data' } },
      { name: 'cache', emptyDir: {} },
      { name: 'token', projected: { sources: [{ serviceAccountToken: { audience: 'vault', path: 'token' } }] } },
    ],
  }),
  create('stays on a node for some minutes after it fails', {
    tolerations: [{ key: 'node.kubernetes.io/not-ready', operator: 'Exists', effect: 'NoExecute' }],
  }),
  create('may not be evicted', { tolerations: [{ operator: 'Exists', effect: 'NoExecute' }] }),
  create("runs on another team's nodes", { tolerations: [{ ...forVault, value: 'gpu' }] }),
  bind('is bound to another node', generalNode),
  change('gets a container for debugging', { ephemeralContainers: [{ ...container, name: 'debug' }] }),
  change('is older than the policy, and gets a label', {}, hostDisk, { labels: { team: 'shop' } }),
  create(
    'is part of an EKS add-on',
    { ...hostDisk, hostNetwork: true, tolerations: [{ operator: 'Exists' }], ...secured({ privileged: true }) },
    'kube-system',
  ),
  create('is Vault', { ...restricted, tolerations: [forVault] }, 'vault'),
  bind("is Vault, and is bound to one of Vault's nodes", vaultNode, 'vault'),
];

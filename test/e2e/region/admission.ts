import { z } from 'zod';
import { admitted, generalNode, type PodRequest, refused, vaultNode } from '../../constructs/platform/pod-requests';
import type { KubernetesClient } from '../../servers/kubernetes-client';

/** A pod that no scheduler places, and that every namespace admits. */
const pod = {
  metadata: { name: 'app' },
  spec: {
    schedulerName: 'none',
    securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
    containers: [
      {
        name: 'app',
        image: 'registry.example/app:1',
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
      },
    ],
  },
};
const list = z.object({ items: z.array(z.object({ metadata: z.object({ name: z.string() }) })) });
const existingNode = z.looseObject({
  metadata: z.looseObject({ labels: z.record(z.string(), z.string()).default({}) }),
  spec: z.looseObject({ taints: z.array(z.unknown()).default([]) }),
});
const existing = z.looseObject({ spec: z.looseObject({ tolerations: z.array(z.unknown()).default([]) }) });

const namespaces = ['kube-system', 'shop', 'vault'];

/**
 * Asks an API server with the admission policies of the platform to admit pods, and changes of nodes, without making them.
 *
 * @throws Error with each wrong answer.
 */
export async function checkAdmission(client: KubernetesClient): Promise<string> {
  const nodes = { [vaultNode]: await node(client, 'vault'), [generalNode]: await node(client, '') };
  try {
    for (const namespace of namespaces) {
      await client.serviceAccountToken(namespace, 'default', 'vault');
      await client.create(`/api/v1/namespaces/${namespace}/pods`, pod);
    }
    const answers = [
      ...(await askForPods(client, nodes)),
      ...(await askForNodes(client, nodes[generalNode]!)),
      ...(await askForReleases(client)),
      ...(await askForPublicEntries(client)),
    ];
    const wrong = answers.filter(({ expected, answer }) => !answer.includes(expected));
    if (wrong.length > 0) throw new Error(wrong.map(({ what, answer }) => `${what}: ${answer}`).join('\n'));
    return `${answers.length} requests`;
  } finally {
    for (const namespace of namespaces) await client.remove(`/api/v1/namespaces/${namespace}/pods/app`);
  }
}

interface Answer {
  readonly what: string;
  readonly expected: string;
  readonly answer: string;
}

async function answerOf(what: string, isRefused: boolean, asked: Promise<unknown>): Promise<Answer> {
  const answer = await asked.then(
    () => 'admitted',
    ({ message }: Error) => message,
  );
  return { what, expected: isRefused ? 'ValidatingAdmissionPolicy' : 'admitted', answer };
}

async function askForPods(
  client: KubernetesClient,
  nodes: Readonly<Record<string, string>>,
): Promise<readonly Answer[]> {
  const requests = [...refused, ...admitted].filter(
    ({ oldObject }) => !JSON.stringify(oldObject)?.includes('hostPath'),
  );
  const answers: Answer[] = [];
  for (const request of requests) {
    const what = `a pod in ${request.namespace} ${request.what}`;
    answers.push(await answerOf(what, refused.includes(request), ask(client, withNodes(request, nodes))));
  }
  return answers;
}

/** Kubelets and agents cannot pretend that a node is one of Vault. EKS, which creates the nodes, can change everything. */
async function askForNodes(client: KubernetesClient, name: string): Promise<readonly Answer[]> {
  const { metadata, spec, ...rest } = existingNode.parse(await client.get(`/api/v1/nodes/${name}`));
  const taint = { key: 'dedicated', value: 'vault', effect: 'NoSchedule' };
  const labelled = { ...rest, spec, metadata: { ...metadata, labels: { ...metadata.labels, dedicated: 'vault' } } };
  const tainted = { ...rest, metadata, spec: { ...spec, taints: [...spec.taints, taint] } };
  const answers: Answer[] = [];
  for (const [user, isRefused] of [
    [`system:node:${name}`, true],
    ['system:serviceaccount:kube-system:ebs-csi-node-sa', true],
    ['eks:node-manager', false],
  ] as const) {
    for (const [what, path, object] of [
      ['the label', '', labelled],
      ['the label with the status', '/status', labelled],
      ['the taint', '', tainted],
    ] as const) {
      const asked = client.as(user).replace(`/api/v1/nodes/${name}${path}?dryRun=All`, object);
      answers.push(await answerOf(`${user} adds ${what} of Vault's nodes`, isRefused, asked));
    }
  }
  return answers;
}

/** Service accounts cannot write what Helm takes for its releases. */
async function askForReleases(client: KubernetesClient): Promise<readonly Answer[]> {
  const answers: Answer[] = [];
  for (const [user, name, labels, isRefused] of [
    ['system:serviceaccount:shop:default', 'sh.helm.release.v1.shop.v1', {}, true],
    ['system:serviceaccount:shop:default', 'settings', { owner: 'helm' }, true],
    ['system:serviceaccount:shop:default', 'settings', {}, false],
    ['administrator', 'sh.helm.release.v1.shop.v1', { owner: 'helm' }, false],
  ] as const) {
    const path = '/api/v1/namespaces/shop/configmaps?dryRun=All';
    const asked = client.as(user).create(path, { metadata: { name, labels } });
    answers.push(await answerOf(`${user} creates the ConfigMap ${name}`, isRefused, asked));
  }
  return answers;
}

/** Nothing of Vault can get a public address. */
async function askForPublicEntries(client: KubernetesClient): Promise<readonly Answer[]> {
  const answers: Answer[] = [];
  const backend = { service: { name: 'app', port: { number: 80 } } };
  for (const namespace of ['vault', 'shop']) {
    const path = `/apis/networking.k8s.io/v1/namespaces/${namespace}/ingresses?dryRun=All`;
    const asked = client.create(path, { metadata: { name: 'app' }, spec: { defaultBackend: backend } });
    answers.push(await answerOf(`an Ingress in ${namespace}`, namespace === 'vault', asked));
  }
  return answers;
}

/** Name of a node with this value of the label `dedicated`. Creates one if there are no nodes. */
async function node(client: KubernetesClient, dedicated: string): Promise<string> {
  const selector = dedicated ? `dedicated=${dedicated}` : '!dedicated';
  const { items } = list.parse(await client.get(`/api/v1/nodes?labelSelector=${encodeURIComponent(selector)}`));
  if (items[0]) return items[0].metadata.name;
  const name = `node-${dedicated || 'general'}`;
  await client.create('/api/v1/nodes', { metadata: { name, ...(dedicated && { labels: { dedicated } }) } });
  return name;
}

function withNodes(request: PodRequest, nodes: Readonly<Record<string, string>>): PodRequest {
  return JSON.parse(JSON.stringify(request), (_, value) => nodes[value] ?? value);
}

async function ask(client: KubernetesClient, { namespace, resource, object, oldObject }: PodRequest): Promise<unknown> {
  const pods = `/api/v1/namespaces/${namespace}/pods`;
  if (resource === 'pods/binding') return client.create(`${pods}/app/binding?dryRun=All`, object);
  if (!oldObject) return client.create(`${pods}?dryRun=All`, { ...object, metadata: { name: 'new' } });
  const present = existing.parse(await client.get(`${pods}/app`));
  const { tolerations = [], ephemeralContainers = [] } = object['spec'] as Readonly<Record<string, unknown[]>>;
  const spec = { ...present.spec, ephemeralContainers, tolerations: [...present.spec.tolerations, ...tolerations] };
  return client.replace(`${pods}/app${resource.replace('pods', '')}?dryRun=All`, { ...present, spec });
}

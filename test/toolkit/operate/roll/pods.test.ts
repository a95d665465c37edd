import { caller } from '../../../../cli/caller';
import { images } from '../../../../config/versions';
import { Kubectl } from '../../../../toolkit/clients/kubectl';
import { VaultClient } from '../../../../toolkit/clients/vault';
import { findPods } from '../../../../toolkit/operate/roll/pods';
import { fakeKubectl, kubeConfig, kubectlCalls } from '../../../cli/fake-kubectl';

const ENDPOINT = 'https://cluster.example';
const { tag } = images.vault;
const set = ({ type = 'OnDelete', image = `docker.io/hashicorp/vault:${tag}`, observedGeneration = 3 } = {}) => ({
  metadata: { generation: 3 },
  spec: {
    replicas: 3,
    updateStrategy: { type },
    template: {
      spec: {
        containers: [
          { name: 'certificate-reloader', image: 'x:1' },
          { name: 'vault', image },
        ],
      },
    },
  },
  status: { observedGeneration, updateRevision: 'vault-new' },
});
const pod = (uid: string, revision = 'vault-new', running = true, ready = running) => ({
  metadata: { uid, labels: { 'controller-revision-hash': revision } },
  status: {
    phase: running ? 'Running' : 'Pending',
    conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }],
    containerStatuses: [
      { name: 'vault', state: running ? { running: {} } : { waiting: { reason: 'ImagePullBackOff' } } },
    ],
  },
});

async function find(answers: Readonly<Record<string, readonly object[] | string>>, startSeconds = 30) {
  fakeKubectl({ 'config view': kubeConfig(ENDPOINT), ...answers });
  const kubectl = await Kubectl.of(caller().identity, 'strongroom-prod', ENDPOINT);
  return findPods({ kubectl, vault: new VaultClient('https://127.0.0.1'), version: tag, startSeconds });
}
const STATEFUL_SET = 'get -n vault statefulset vault';
const POD = 'get -n vault pod vault-1';
const DELETE = '-n vault delete pod vault-1 --wait=true';

test('finds the pods of the StatefulSet; those of its last revision are current', async () => {
  const pods = await find({
    [STATEFUL_SET]: [set()],
    'get -n vault pod vault-0': [pod('a', 'vault-old')],
    [POD]: [pod('b')],
  });
  expect(pods.map(({ name }) => name)).toEqual(['vault-0', 'vault-1', 'vault-2']);
  expect([await pods[0]!.isCurrent(), await pods[1]!.isCurrent()]).toEqual([false, true]);
});

test.each<[object, string]>([
  [set({ type: 'RollingUpdate' }), 'has the update strategy RollingUpdate, which ignores the leader'],
  [set({ observedGeneration: 2 }), 'has not processed the last change of StatefulSet vault'],
  [
    set({ image: 'docker.io/hashicorp/vault:1.0.0' }),
    `deploys docker.io/hashicorp/vault:1.0.0, but the program has ${tag}. Deploy the stack vault-server`,
  ],
])('case %#: refuses the StatefulSet before it changes any pod', async (statefulSet, reason) => {
  await expect(find({ [STATEFUL_SET]: [statefulSet] })).rejects.toThrow(reason);
});

test('a restart deletes the pod, and waits until its successor is ready', async () => {
  const pods = await find({
    [STATEFUL_SET]: [set()],
    [POD]: [pod('old', 'vault-old'), pod('old', 'vault-old'), pod('new', 'vault-new', true, false), pod('new')],
    [DELETE]: 'pod "vault-1" deleted',
  });
  await pods[1]!.restart();
  const calls = kubectlCalls().slice(2);
  expect(calls.map((call) => call.replace(/ (-o json|--timeout=\w+)$/, ''))).toEqual([POD, DELETE, POD, POD, POD]);
});

test('if a pod does not become ready, the error has the reason', async () => {
  const answers = {
    [STATEFUL_SET]: [set()],
    [POD]: [pod('old', 'vault-old'), pod('new', 'vault-new', false)],
    [DELETE]: 'pod "vault-1" deleted',
  };
  const pods = await find(answers, 1);
  await expect(pods[1]!.restart()).rejects.toThrow(
    'Stopped: pod vault-1 is not ready 1 s after its restart (ImagePullBackOff)',
  );
});

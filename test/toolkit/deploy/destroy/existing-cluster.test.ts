import {
  deletedResources,
  keptInExistingParts,
  releaseObjects,
} from '../../../../toolkit/deploy/destroy/existing-cluster';
import { whatIsKept } from '../../../../toolkit/deploy/destroy/kept';
import { fakeKubectl, kubeConfig, kubectlCalls } from '../../../cli/fake-kubectl';
import { useAws } from '../../../cli/use-aws';
import { targetOf } from '../../../context';
import { guest, synthesizeOnly } from '../../../existing-platform';
import { awsStub } from '../../../servers/aws-stub';

const { environment, stacks } = synthesizeOnly({
  ...guest,
  monitoring: false,
  compliance: false,
  admission: { enforcement: 'off' },
});
const deployed = stacks.map((stack) => ({ stack, addresses: stack.allResources().map(({ address }) => address) }));
const endpoint = 'https://cluster.example';
let stub: Awaited<ReturnType<typeof awsStub>>;
beforeAll(async () => {
  stub = await awsStub(() => ({ 'GET /clusters/shared': { body: { cluster: { endpoint } } } }));
});
afterAll(() => stub.stop());
useAws(() => stub.url);

test('objects in an existing cluster are deleted, and those inside Vault are only forgotten', async () => {
  const samples = ['aws_iam_role.a', 'helm_release.a', 'kubernetes_namespace_v1.a', 'vault_mount.a'];
  fakeKubectl({ 'config view': kubeConfig(endpoint), 'auth can-i': 'yes' });
  expect(samples.filter(await deletedResources(targetOf(environment), deployed))).toEqual(samples.slice(0, 3));
  expect(samples.filter(await deletedResources(targetOf({ ...environment, existing: {} }), deployed))).toEqual([
    'aws_iam_role.a',
  ]);
});

test('nothing is destroyed by someone who could not empty the cluster', async () => {
  fakeKubectl({ 'config view': kubeConfig(endpoint) });
  await expect(deletedResources(targetOf(environment), deployed)).rejects.toThrow(
    /^Nothing was destroyed.*cluster shared/,
  );
});

test('load balancers of Ingresses are deleted before their controller, in our namespaces only', async () => {
  fakeKubectl({ 'config view': kubeConfig(endpoint), delete: 'deleted' });
  for (const one of deployed) await releaseObjects(targetOf(environment), one);
  expect(
    kubectlCalls()
      .filter((call) => call.startsWith('delete'))
      .sort(),
  ).toEqual(['cert-manager', 'shop', 'vault'].map((name) => `delete ingresses --all --namespace ${name}`));
});

test("the announcement tells Vault's volumes from those of other teams, and names what stays in existing parts", () => {
  expect(Array.from(whatIsKept(environment, deployed), ({ what }) => what)).toContain(
    '6 EBS volumes of Vault, with the tag KubernetesCluster=shared and kubernetes.io/created-for/pvc/namespace=vault',
  );
  const vault = { address: 'https://vault.acme.test', kubernetesAuth: 'kubernetes', cidrs: [] };
  const kept = [...keptInExistingParts({ ...environment, existing: { ...environment.existing, vault } }, deployed)];
  expect(kept.map(([, what]) => what)).toEqual([
    expect.stringContaining('the cluster shared'),
    expect.stringContaining('objects in https://vault.acme.test'),
  ]);
});

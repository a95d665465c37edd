import { caller } from '../../../cli/caller';
import { Kubectl } from '../../../toolkit/clients/kubectl';
import { fakeKubectl, kubeConfig, kubectlCalls } from '../../cli/fake-kubectl';

const ENDPOINT = 'https://ABC.gr7.ap-southeast-1.eks.amazonaws.com';
const config = (server: string) => ({ 'config view': kubeConfig(server) });

test('uses the current context if it is the cluster; the case of the host does not matter', async () => {
  fakeKubectl({ ...config(ENDPOINT.toLowerCase()), 'get pod': [{ kind: 'Pod' }] });
  const kubectl = await Kubectl.of(caller().identity, 'strongroom-prod', ENDPOINT);
  expect(await kubectl.get('pod', 'vault-0')).toEqual({ kind: 'Pod' });
  expect(kubectlCalls().at(-1)).toBe('get pod vault-0 -o json');
});

test.each<[string, Record<string, readonly object[]>]>([
  ['https://other.example', config('https://other.example')],
  ['no cluster', { 'config view': [{ 'current-context': 'somewhere', clusters: null }] }],
])('refuses a context of %s', async (configured, answers) => {
  fakeKubectl(answers);
  await expect(Kubectl.of(caller().identity, 'strongroom-prod', ENDPOINT)).rejects.toThrow(
    `kubectl is configured for ${configured}, but strongroom-prod is at ${ENDPOINT}. Run: aws eks update-kubeconfig`,
  );
});

test('without a current context, the error has the command that creates one', async () => {
  fakeKubectl({});
  await expect(Kubectl.of(caller().identity, 'strongroom-prod', ENDPOINT)).rejects.toThrow(
    'kubectl has no current context. Run: aws eks update-kubeconfig --name strongroom-prod',
  );
});

test('an error has the last line of the error output of kubectl', async () => {
  fakeKubectl(config(ENDPOINT));
  const kubectl = await Kubectl.of(caller().identity, 'strongroom-prod', ENDPOINT);
  await expect(kubectl.get('pod', 'vault-9')).rejects.toThrow(
    'kubectl get pod vault-9: Error from server (NotFound): get pod vault-9 -o json',
  );
});

test('a port-forward has a local port until it is stopped', async () => {
  const answer = 'Forwarding from 127.0.0.1:40123 -> 8200';
  fakeKubectl({ ...config(ENDPOINT), '-n vault port-forward vault-0 :8200': answer });
  const kubectl = await Kubectl.of(caller().identity, 'strongroom-prod', ENDPOINT);
  const forward = await kubectl.portForward('vault', 'vault-0', 8200);
  expect(forward.port).toBe(40123);
  await forward.stop();
  await expect(forward.ended).resolves.toBeDefined();
  await expect(kubectl.portForward('vault', 'vault-1', 8200)).rejects.toThrow(
    'cannot forward a port to vault-1: Error from server',
  );
});

import { images, kubernetes } from '../../../../config/versions';
import { prod } from '../../../../environments/prod';
import { Eks } from '../../../../region/eks';
import { SynthesizedStack } from '../../../../synth/synthesized-stack';
import type { Check } from '../../../../toolkit/operate/doctor/check';
import { addOns, cluster, nodes, releases, volumes } from '../../../../toolkit/operate/doctor/checks/cluster';
import { checkContext } from '../../../check-context';
import { fakeKubectl, kubeConfig } from '../../../cli/fake-kubectl';
import { useAws } from '../../../cli/use-aws';
import { parseEnvironment } from '../../../example/project';

const ENDPOINT = 'https://cluster.example';
const environment = parseEnvironment(prod);
let eks: Eks;
beforeEach(async () => {
  eks = await Eks.start(environment);
  eks.apiServer = { endpoint: ENDPOINT, certificateAuthority: '' };
});
afterEach(() => eks.stop());
useAws(() => eks.url);

const post = (path: string, body: object) => fetch(`${eks.url}${path}`, { method: 'POST', body: JSON.stringify(body) });
const run = (check: Check, now = '2026-11-22', stacks: readonly SynthesizedStack[] = []) =>
  check.run(checkContext({ environment, stacks, variables: {}, now: new Date(now) }));
const make = (version: string) => post('/clusters', { name: 'strongroom-prod', version });

test.each([
  ['2026-11-22', 'ok', 'supported until 2027-03-27'],
  ['2026-12-27', 'ok', 'supported until 2027-03-27'],
  ['2027-01-28', 'warning', 'ends in 58 days'],
  ['2027-03-28', 'failure', 'support of Kubernetes 1.35 ended on 2027-03-27'],
])('cluster: on %s, the version is: %s', async (now, verdict, found) => {
  await make('1.35');
  expect(await run(cluster, now)).toMatchObject({ verdict, found: expect.stringContaining(found) });
});

test('cluster: another version than in the environment is a warning, and a missing cluster is a failure', async () => {
  expect(await run(cluster)).toMatchObject({ verdict: 'failure', found: 'the cluster does not exist' });
  await make('1.36');
  expect(await run(cluster)).toMatchObject({ verdict: 'warning' });
});

test('add-ons: they must have the versions in config/versions.ts', async () => {
  await make('1.35');
  expect(await run(addOns)).toMatchObject({
    verdict: 'failure',
    found: expect.stringContaining('coredns is missing'),
  });
  for (const [addonName, addonVersion] of Object.entries(kubernetes['1.35'].addOns)) {
    await post('/clusters/strongroom-prod/addons', { addonName, addonVersion });
  }
  expect(await run(addOns)).toEqual({ verdict: 'ok', found: '5 add-ons as in the program' });
  await post('/clusters/strongroom-prod/addons/coredns', { addonVersion: 'v1.0.0' });
  expect(await run(addOns)).toMatchObject({ verdict: 'warning', found: expect.stringContaining('coredns v1.0.0') });
});

const node = (zone: string, ready = 'True', unschedulable = false) => ({
  metadata: { labels: { 'topology.kubernetes.io/zone': `ap-southeast-${zone}` } },
  spec: { unschedulable },
  status: { conditions: [{ type: 'Ready', status: ready }] },
});
const six = ['1a', '1a', '1b', '1b', '1c', '1c'].map((zone) => node(zone));

test.each<[string, readonly object[]]>([
  ['ok', six],
  ['warning', six.slice(1)],
  ['warning', [...six.slice(1), node('1a', 'Unknown')]],
  ['warning', [...six.slice(1), node('1a', 'True', true)]],
  ['failure', six.slice(2)],
  ['failure', []],
])('nodes: %s, for five Vault pods in three zones', async (verdict, items) => {
  await make('1.35');
  fakeKubectl({ 'config view': kubeConfig(ENDPOINT), 'get nodes -l dedicated=vault': [{ items }] });
  expect(await run(nodes)).toMatchObject({ verdict });
});

test('nodes: cannot be checked if kubectl is configured for another cluster', async () => {
  await make('1.35');
  fakeKubectl({ 'config view': kubeConfig('https://other.example') });
  await expect(run(nodes)).rejects.toThrow('kubectl is configured for https://other.example');
});

test('volumes: one that an emptied node left behind is a warning, with the commands that delete it', async () => {
  const volume = (phase: string) => ({
    metadata: { name: `pv-${phase}` },
    spec: { claimRef: { name: 'data-vault-0' }, csi: { volumeHandle: 'vol-1' } },
    status: { phase },
  });
  const check = async (...phases: readonly string[]) => {
    fakeKubectl({ 'config view': kubeConfig(ENDPOINT), 'get persistentvolumes': [{ items: phases.map(volume) }] });
    return run(volumes);
  };
  await make('1.35');
  expect(await check('Bound', 'Bound')).toEqual({ verdict: 'ok', found: '2 volumes, all in use' });
  expect(await check('Bound', 'Released')).toMatchObject({
    verdict: 'warning',
    found: 'not in use: data-vault-0 (pv-Released)',
    fix: expect.stringContaining('kubectl delete pv pv-Released, then aws ec2 delete-volume --volume-id vol-1'),
  });
});

const identity = {
  name: 'prod-vault-server',
  environment: { name: 'prod', account: '111122223333', disposable: false, production: true },
  dependencies: [],
  directory: '',
};
const stacks = [
  new SynthesizedStack(identity, {
    resource: {
      helm_release: {
        a: { chart: 'vault', version: '0.34.1' },
        b: { chart: '/charts/cert-manager-v1.21.1.tgz', version: 'v1.21.1' },
      },
    },
  }),
];
const labelled = (chart: string) => ({ metadata: { name: 'x', labels: { 'helm.sh/chart': chart } } });
const inTemplate = (chart: string) => ({ metadata: { name: 'y' }, spec: { template: labelled(chart) } });
const pod = (image: string) => ({ metadata: { name: 'vault-0' }, spec: { containers: [{ name: 'vault', image }] } });
const current = `${images.vault.repository}:${images.vault.tag}`;

test.each<[string, readonly object[], string, string]>([
  ['ok', [inTemplate('vault-0.34.1'), labelled('cert-manager-v1.21.1')], current, '2 charts and the image of 1 pod'],
  [
    'warning',
    [inTemplate('vault-0.33.0'), labelled('cert-manager-v1.21.1')],
    current,
    'chart vault-0.33.0 instead of 0.34.1',
  ],
  ['warning', [inTemplate('vault-0.34.1')], current, 'chart cert-manager is missing instead of v1.21.1'],
  [
    'warning',
    [inTemplate('vault-0.34.1'), labelled('cert-manager-v1.21.1')],
    'vault:1.0',
    'vault-0 runs vault:1.0 instead',
  ],
])('releases: %s', async (verdict, objects, image, found) => {
  await make('1.35');
  fakeKubectl({
    'config view': kubeConfig(ENDPOINT),
    'get deployments,statefulsets,services': [{ items: objects }],
    'get pods': [{ items: [pod(image)] }],
  });
  expect(await run(releases, '2026-11-22', stacks)).toMatchObject({ verdict, found: expect.stringContaining(found) });
});

test('releases: the advice covers all stacks, and changes that an apply does not undo', async () => {
  await make('1.35');
  fakeKubectl({
    'config view': kubeConfig(ENDPOINT),
    'get deployments,statefulsets,services': [{ items: [] }],
    'get pods': [{ items: [] }],
  });
  expect(await run(releases, '2026-11-22', stacks)).toMatchObject({
    fix: expect.stringMatching(/strongroom apply \w+; .*"Restore a Helm release".*strongroom roll/),
  });
});

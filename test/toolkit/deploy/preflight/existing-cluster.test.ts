import { clusterContents } from '../../../../toolkit/deploy/preflight/checks/cluster-contents';
import { existingCluster } from '../../../../toolkit/deploy/preflight/checks/existing-cluster';
import { runCheck } from '../../../../toolkit/operate/doctor/doctor';
import { checkContext } from '../../../check-context';
import { fakeKubectl, kubeConfig } from '../../../cli/fake-kubectl';
import { useAws } from '../../../cli/use-aws';
import { guest, synthesizeOnly } from '../../../existing-platform';
import { type AwsAnswers, awsStub, noSuchEntity } from '../../../servers/aws-stub';

const { environment, stacks } = synthesizeOnly({
  ...guest,
  existing: { ...guest.existing, controllers: { certManager: {} } },
  tenants: ['shop'],
});
const endpoint = 'https://cluster.example';
const cluster = {
  name: 'shared',
  endpoint,
  version: '1.35',
  identity: { oidc: { issuer: 'https://oidc.eks.example/id/A' } },
  resourcesVpcConfig: { vpcId: 'vpc-0a1b2c3d', subnetIds: ['subnet-0000001a', 'subnet-0000001b'] },
  kubernetesNetworkConfig: { ipFamily: 'ipv4', serviceIpv4Cidr: '172.20.0.0/16' },
};
let stub: Awaited<ReturnType<typeof awsStub>>;
let answers: AwsAnswers;
beforeAll(async () => {
  stub = await awsStub(() => answers);
});
afterAll(() => stub.stop());
useAws(() => stub.url);

const described = (changes: object = {}) => ({
  'GET /clusters/shared': { body: { cluster: { ...cluster, ...changes } } },
});
const notFound = { status: 404, body: { __type: 'ResourceNotFoundException' } };
function run(id: string, inAws: AwsAnswers = {}, inCluster: Parameters<typeof fakeKubectl>[0] = {}) {
  answers = { ...described(), ...inAws };
  fakeKubectl({ 'config view': kubeConfig(endpoint), ...inCluster });
  const check = [...existingCluster, ...clusterContents].find((one) => one.id === id)!;
  expect(check.concerns!(environment)).toBe(true);
  return runCheck(check, checkContext({ environment, stacks, variables: {}, now: new Date() }), 600);
}
const named = (...names: readonly string[]) => [{ items: names.map((name) => ({ metadata: { name } })) }];

test('the cluster must have the version, the subnets and the Service addresses of the environment', async () => {
  expect(await run('existing-cluster')).toMatchObject({ verdict: 'ok' });
  expect(await run('existing-cluster', { 'GET /clusters/shared': notFound })).toMatchObject({
    fix: 'correct existing.cluster.name',
  });
  for (const [version, verdict] of Object.entries({ '1.29': 'failure', '1.33': 'warning' })) {
    expect(await run('existing-cluster', described({ version }))).toMatchObject({ verdict });
  }
  const other = described({
    version: '1.36',
    resourcesVpcConfig: { vpcId: 'vpc-0a1b2c3d', subnetIds: ['subnet-0000000a'] },
    kubernetesNetworkConfig: { serviceIpv4Cidr: '10.100.0.0/16' },
  });
  expect(await run('existing-cluster', other)).toMatchObject({
    verdict: 'failure',
    found:
      'it runs Kubernetes 1.36, its control plane can also be in subnet-0000000a, its Services are in 10.100.0.0/16',
    fix: expect.stringContaining("set cluster.serviceCidr to '10.100.0.0/16'"),
  });
});

test('IAM must have the identity provider of the cluster', async () => {
  expect((await run('cluster-identity', { GetOpenIDConnectProvider: noSuchEntity })).fix).toBe(
    'aws iam create-open-id-connect-provider --url https://oidc.eks.example/id/A --client-id-list sts.amazonaws.com',
  );
  const result =
    '<GetOpenIDConnectProviderResult><ClientIDList><member>sts.amazonaws.com</member></ClientIDList></GetOpenIDConnectProviderResult>';
  const found = { GetOpenIDConnectProvider: { body: `<Response>${result}</Response>` } };
  expect(await run('cluster-identity', found)).toMatchObject({ verdict: 'ok' });
});

test('each role that lacks access gets the commands for the owner', async () => {
  const entry = (role: string, groups?: readonly string[], isAdmin = false): AwsAnswers => {
    const arn =
      environment.logins.roleArns['break-glass'].find((one) => one.endsWith(role)) ??
      `arn:aws:iam::444455556666:role/strongroom-guest-${role}`;
    const path = `GET /clusters/shared/access-entries/${encodeURIComponent(arn)}`;
    const admin = {
      policyArn: 'arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy',
      accessScope: { type: 'cluster' },
    };
    return {
      [path]: groups ? { body: { accessEntry: { kubernetesGroups: groups } } } : notFound,
      [`${path}/access-policies`]: { body: { associatedAccessPolicies: isAdmin ? [admin] : [] } },
    };
  };
  const entries = {
    ...entry('break-glass', [], true),
    ...entry('ci-apply'),
    ...entry('ci-plan', ['strongroom-plan']),
    ...entry('ci-save', ['viewers']),
  };
  const { found, fix } = await run('cluster-access', entries);
  expect(found).toBe('no access for strongroom-guest-ci-apply, strongroom-guest-ci-save');
  expect(
    fix!
      .split('\n')
      .slice(1)
      .map((line) => line.split(' ')[2]),
  ).toEqual(['create-access-entry', 'associate-access-policy', 'update-access-entry']);
  expect(fix).toMatch(/--kubernetes-groups viewers strongroom-plan$/);
});

test('the cluster needs nodes in each zone, the EBS CSI driver, and agents for policies and roles', async () => {
  expect((await run('nodes', {}, { 'get nodes': named() })).fix).toContain('the taint dedicated=vault:NoSchedule');
  expect(await run('storage', {}, { 'get csidrivers': named('efs.csi.aws.com') })).toMatchObject({
    verdict: 'failure',
  });
  expect(await run('node-agents', {}, { 'get daemonsets': named('cilium') })).toMatchObject({
    found: 'the cluster has no eks-pod-identity-agent',
  });
  const sets = (enabled: boolean) => {
    const spec = { template: { spec: { containers: [{ args: [`--enable-network-policy=${enabled}`] }] } } };
    return {
      'get daemonsets': [
        { items: [...named('eks-pod-identity-agent')[0]!.items, { metadata: { name: 'aws-node' }, spec }] },
      ],
    };
  };
  expect(await run('node-agents', {}, sets(false))).toMatchObject({ verdict: 'warning' });
  expect(await run('node-agents', {}, sets(true))).toMatchObject({ verdict: 'ok' });
});

test('a named controller must be there, and one that the environment installs must not, unless it is its own', async () => {
  const kinds = (...names: readonly string[]) => ({
    'get customresourcedefinitions': names.map((name) => `crd/${name}`).join('\n'),
  });
  const prometheus = 'prometheusrules.monitoring.coreos.com';
  expect(await run('controllers', {}, { ...kinds(prometheus), 'get namespaces': named('monitoring') })).toMatchObject({
    found: 'the cluster lacks certificates.cert-manager.io, the cluster has kube-prometheus-stack already',
  });
  const ours = { metadata: { name: 'monitoring', labels: { 'strongroom-environment': 'guest' } } };
  const namespaces = { 'get namespaces': [{ items: [ours, { metadata: { name: 'cert-manager' } }] }] };
  expect(
    await run('controllers', {}, { ...kinds(prometheus, 'certificates.cert-manager.io'), ...namespaces }),
  ).toMatchObject({ verdict: 'ok' });
});

test('namespaces and classes of others are not taken over', async () => {
  const classes = {
    'get storageclass': named('gp2', 'encrypted-gp3'),
    'get priorityclass': named(),
    'get ingressclass': named('public'),
  };
  expect(
    await run('cluster-names', {}, { 'get namespaces': named('default', 'shop', 'cert-manager'), ...classes }),
  ).toMatchObject({
    verdict: 'failure',
    found: 'the cluster has namespace/shop, storageclass/encrypted-gp3 already',
  });
});

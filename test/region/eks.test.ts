import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { Eks } from '../../region/eks';
import { useAws } from '../cli/use-aws';

const asked: URLSearchParams[] = [];
const aws = createServer(async (request, response) => {
  const parameters = new URLSearchParams(await text(request));
  asked.push(parameters);
  const [, key] = /Credential=(\w+)/.exec(request.headers.authorization ?? '') ?? [];
  const answers: Readonly<Record<string, string>> = {
    GetCallerIdentity: `<Arn>arn:aws:sts::123456789012:assumed-role/${key?.toLowerCase()}/session</Arn>`,
    DescribeSubnets: '<vpcId>vpc-1</vpcId>',
    CreateSecurityGroup: '<groupId>sg-1</groupId>',
  };
  response.end(answers[parameters.get('Action')!] ?? '<return>true</return>');
});
beforeAll(() => once(aws.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void aws.close());
useAws(() => `http://127.0.0.1:${(aws.address() as AddressInfo).port}`);

let eks: Eks;
beforeEach(async () => {
  eks = await Eks.start({ account: '123456789012', region: 'ap-southeast-1' });
});
afterEach(() => eks.stop());

interface Body {
  readonly cluster: { arn: string; version: string; identity: { oidc: { issuer: string } } };
  readonly addon: { podIdentityAssociations: readonly [string] };
  readonly association: object;
  readonly associatedAccessPolicies: readonly object[];
  readonly update: { id: string; status: string };
}

async function call(method: string, path: string, posted?: object) {
  const response = await fetch(eks.url + path, { method, ...(posted && { body: JSON.stringify(posted) }) });
  const body = (await response.json()) as Body;
  return { status: response.status, error: response.headers.get('x-amzn-errortype'), body };
}

const created = { name: 'prod', version: '1.35', accessConfig: { authenticationMode: 'API' } };

test('a cluster answers with what was posted and an AWS-shaped issuer', async () => {
  await call('POST', '/clusters', created);
  const { cluster } = (await call('GET', '/clusters/prod')).body;
  expect(cluster).toMatchObject({ ...created, status: 'ACTIVE' });
  expect(cluster.identity.oidc.issuer).toMatch(
    /^https:\/\/oidc\.eks\.ap-southeast-1\.amazonaws\.com\/id\/[0-9A-F]{32}$/,
  );
});

test('what was not posted is a ResourceNotFoundException, as is anything in a cluster that is not there', async () => {
  const missing = { status: 404, error: 'ResourceNotFoundException' };
  expect(await call('GET', '/clusters/prod')).toMatchObject(missing);
  expect(await call('POST', '/clusters/prod/addons', { addonName: 'coredns' })).toMatchObject(missing);
  expect(await call('GET', '/addons/supported-versions')).toMatchObject(missing);
});

test('an ARN in a path names one access entry, whose policies are a collection of its own', async () => {
  const principalArn = 'arn:aws:iam::123456789012:role/platform/admin';
  const entry = `/clusters/prod/access-entries/${encodeURIComponent(principalArn)}`;
  const policyArn = 'arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy';
  await call('POST', '/clusters', created);
  await call('POST', '/clusters/prod/access-entries', { principalArn });
  await call('POST', `${entry}/access-policies`, { policyArn, accessScope: { type: 'cluster' } });
  expect((await call('GET', '/clusters/prod/access-entries')).body).toEqual({ accessEntries: [principalArn] });
  expect((await call('GET', `${entry}/access-policies`)).body.associatedAccessPolicies).toMatchObject([
    { policyArn, accessScope: { type: 'cluster' } },
  ]);
});

test("an add-on's identities become associations of the cluster, which it names by ARN", async () => {
  await call('POST', '/clusters', created);
  const podIdentityAssociations = [{ serviceAccount: 'aws-node', roleArn: 'arn:aws:iam::123456789012:role/cni' }];
  const { addon } = (await call('POST', '/clusters/prod/addons', { addonName: 'vpc-cni', podIdentityAssociations }))
    .body;
  const [, , id] = addon.podIdentityAssociations[0].split('/');
  const { association } = (await call('GET', `/clusters/prod/pod-identity-associations/${id}`)).body;
  expect(association).toMatchObject(podIdentityAssociations[0]!);
});

test('an update changes what is kept and is successful at once', async () => {
  await call('POST', '/clusters', created);
  const { update } = (await call('POST', '/clusters/prod/updates', { version: '1.36' })).body;
  expect((await call('GET', `/clusters/prod/updates/${update.id}`)).body.update.status).toBe('Successful');
  expect((await call('GET', '/clusters/prod')).body.cluster.version).toBe('1.36');
});

test('a new version of a node group replaces its nodes, and the update is in progress until then', async () => {
  let finish = () => {};
  const replaced: string[] = [];
  await eks.stop();
  const replaceNodes = (group: string) => {
    replaced.push(group);
    return new Promise<void>((resolve) => {
      finish = resolve;
    });
  };
  eks = await Eks.start({ account: '123456789012', region: 'ap-southeast-1', replaceNodes });
  await call('POST', '/clusters', created);
  await call('POST', '/clusters/prod/node-groups', { nodegroupName: 'vault-a' });
  const { update } = (await call('POST', '/clusters/prod/node-groups/vault-a/update-version', {})).body;
  const status = async () => (await call('GET', `/clusters/prod/updates/${update.id}`)).body.update.status;
  expect([replaced, await status()]).toEqual([['vault-a'], 'InProgress']);
  finish();
  expect(await status()).toBe('Successful');
});

test('tags are added and removed by ARN', async () => {
  const { cluster } = (await call('POST', '/clusters', { ...created, tags: { owner: 'a', stale: 'b' } })).body;
  const tags = `/tags/${encodeURIComponent(cluster.arn)}`;
  await call('POST', tags, { tags: { owner: 'c' } });
  await call('DELETE', `${tags}?tagKeys=stale`);
  expect((await call('GET', tags)).body).toEqual({ tags: { owner: 'c' } });
});

test('a deleted cluster takes everything in it along', async () => {
  await call('POST', '/clusters', created);
  await call('POST', '/clusters/prod/addons', { addonName: 'coredns' });
  await call('DELETE', '/clusters/prod');
  await call('POST', '/clusters', created);
  expect((await call('GET', '/clusters/prod/addons')).body).toEqual({ addons: [] });
});

const token = (accessKey: string) => {
  const request = `https://sts.ap-southeast-1.amazonaws.com/?X-Amz-Credential=${accessKey}%2F20261122%2Fap-southeast-1`;
  return `k8s-aws-v1.${Buffer.from(request).toString('base64url')}`;
};
const reviewed = async (token: string) => {
  const response = await fetch(`${eks.url}/token-review`, {
    method: 'POST',
    body: JSON.stringify({ spec: { token } }),
  });
  const { status } = (await response.json()) as { status: { authenticated: boolean; user?: object } };
  return status.user ?? status;
};

test('tokens without an access entry are rejected', async () => {
  for (const other of ['eyJhbGciOiJSUzI1NiJ9', 'k8s-aws-v1.bm9uZQ', token('ASIA1')]) {
    expect(await reviewed(other)).toEqual({ authenticated: false });
  }
});

test('a cluster has a security group in the VPC of its subnets until it is deleted', async () => {
  const { cluster } = (await call('POST', '/clusters', { ...created, resourcesVpcConfig: { subnetIds: ['subnet-1'] } }))
    .body;
  expect(cluster).toMatchObject({ resourcesVpcConfig: { vpcId: 'vpc-1', clusterSecurityGroupId: 'sg-1' } });
  await call('DELETE', '/clusters/prod');
  expect(Object.fromEntries(asked.at(-1)!)).toMatchObject({ Action: 'DeleteSecurityGroup', GroupId: 'sg-1' });
});

test('the session of a role is the user of its access entry', async () => {
  await call('POST', '/clusters', created);
  const role = (name: string) => `arn:aws:iam::123456789012:role/platform/${name}`;
  await call('POST', '/clusters/prod/access-entries', { principalArn: role('planner'), kubernetesGroups: ['plan'] });
  expect(await reviewed(token('PLANNER'))).toEqual({ username: role('planner'), groups: ['plan'] });
  expect(await reviewed(token('STRANGER'))).toEqual({ authenticated: false });
});

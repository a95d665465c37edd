import { prod as input } from '../../../../environments/prod';
import { refuseWithoutCluster } from '../../../../toolkit/deploy/destroy/load-balancers';
import { refuseWhileInUse } from '../../../../toolkit/deploy/destroy/network-users';
import { resource, stackOf } from '../../../checks/guardrails/findings';
import { fakeKubectl } from '../../../cli/fake-kubectl';
import { useAws } from '../../../cli/use-aws';
import { FakeIo, targetOf } from '../../../context';
import { parseEnvironment } from '../../../example/project';
import { type AwsAnswers, awsStub, ec2Answer } from '../../../servers/aws-stub';

const prod = parseEnvironment(input);
let answers: AwsAnswers;
let stub: Awaited<ReturnType<typeof awsStub>>;
beforeAll(async () => {
  stub = await awsStub(() => answers);
});
useAws(() => stub.url);
afterAll(() => stub.stop());

const resources = Object.entries({
  aws_vpc: { id: 'vpc-1' },
  aws_nat_gateway: { id: 'nat-1' },
  aws_vpc_endpoint: { id: 'vpce-1', network_interface_ids: ['eni-kms'] },
  aws_security_group: { id: 'sg-endpoints' },
}).map(([type, attributes]) => ({ mode: 'managed', type, name: 'it', instances: [{ attributes }] }));
const eni = (id: string, address: string, more = '') =>
  `<networkInterfaceId>${id}</networkInterfaceId><privateIpAddress>${address}</privateIpAddress>${more}`;
const gateway = (id: string, state: string, eniId: string) =>
  `<natGatewayId>${id}</natGatewayId><state>${state}</state><natGatewayAddressSet><item>${eni(eniId, '')}</item></natGatewayAddressSet>`;
const group = (id: string, name: string) => `<groupId>${id}</groupId><groupName>${name}</groupName>`;

/** Returns the refusal for a VPC that has what its stack has created, and more. */
function refusal(interfaces: readonly string[], groups: readonly string[] = [], endpoint = '10.0.0.5') {
  const nats = [eni('eni-nat', '10.0.48.5'), eni('eni-gone', '10.0.49.5')];
  answers = {
    [`GET /strongroom-prod-state-${prod.account}/prod/prod-network/terraform.tfstate`]: { body: { resources } },
    DescribeNatGateways: ec2Answer('natGatewaySet', [
      gateway('nat-1', 'available', 'eni-nat'),
      gateway('nat-0', 'deleted', 'eni-gone'),
      gateway('nat-2', 'available', 'eni-4'),
    ]),
    DescribeNetworkInterfaces: ec2Answer('networkInterfaceSet', [...nats, eni('eni-kms', endpoint), ...interfaces]),
    DescribeSecurityGroups: ec2Answer('securityGroupInfo', [
      group('sg-0', 'default'),
      group('sg-endpoints', 'e'),
      ...groups,
    ]),
  };
  return refuseWhileInUse({ ...targetOf(prod), io: new FakeIo() }, 'prod-network').catch(
    ({ message }: Error) => message,
  );
}

test('what the stack owns does not stop its destruction', async () => {
  expect(await refusal([])).toBeUndefined();
});

test('machines, interfaces and security groups of others stop it, each with the way to delete it', async () => {
  const text = await refusal(
    [
      eni('eni-1', '10.0.0.20', '<attachment><instanceId>i-1</instanceId></attachment>'),
      eni('eni-2', '10.0.0.21', '<description>aws-K8S-i-2</description>'),
      eni(
        'eni-3',
        '10.0.0.22',
        '<description>RDSNetworkInterface</description><requesterManaged>true</requesterManaged>',
      ),
      eni(
        'eni-4',
        '10.0.0.23',
        '<description>Interface for NAT Gateway nat-2</description><attachment><status>attached</status></attachment>',
      ),
    ],
    [group('sg-1', 'deployer')],
  );
  expect(
    text!
      .split('\n')
      .filter((line) => /^(eni|sg)-/.test(line))
      .map((line) => line.split(/ {2,}/)),
  ).toEqual([
    ['eni-1', 'machine 10.0.0.20', 'aws ec2 terminate-instances --instance-ids i-1'],
    ['eni-2', 'aws-K8S-i-2', 'aws ec2 delete-network-interface --network-interface-id eni-2'],
    ['eni-3', 'RDSNetworkInterface', 'delete the resource that it belongs to'],
    ['eni-4', 'Interface for NAT Gateway nat-2', 'delete the resource that it belongs to'],
    ['sg-1', 'security group deployer', 'aws ec2 delete-security-group --group-id sg-1'],
  ]);
  expect(text).toContain('on a machine outside the VPC');
});

test('a machine in another network stops it, if it reaches AWS through an endpoint of this VPC', async () => {
  expect(await refusal([], [], '127.0.0.1')).toMatch(/this machine +reaches AWS through eni-kms/);
});

test('the cluster is needed from the start while Vault has a load balancer, and not after that', async () => {
  const service = { metadata: { name: 'vault', namespace: 'vault' }, spec: { type: 'LoadBalancer' } };
  const stack = stackOf(resource('kubernetes_service_v1', service));
  const deployed = [{ stack, addresses: ['kubernetes_service_v1.it'] }];
  fakeKubectl({});
  answers = { 'GET /clusters/strongroom-prod': { body: { cluster: { endpoint: stub.url } } } };
  await expect(refuseWithoutCluster(targetOf(prod), deployed)).rejects.toThrow(
    /^Nothing was destroyed\..* reaches the cluster/,
  );
  await expect(refuseWithoutCluster(targetOf(prod), [{ stack, addresses: [] }])).resolves.toBeUndefined();
});

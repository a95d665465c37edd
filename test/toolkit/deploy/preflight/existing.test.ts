import { interfaceServices } from '../../../../constructs/network/vpc-endpoints';
import { routes } from '../../../../toolkit/deploy/preflight/checks/routes';
import { bucket } from '../../../../toolkit/deploy/preflight/existing/bucket';
import { sealKey } from '../../../../toolkit/deploy/preflight/existing/keys';
import { vpc } from '../../../../toolkit/deploy/preflight/existing/vpc';
import type { Check } from '../../../../toolkit/operate/doctor/check';
import { sealKey as doctorsKey } from '../../../../toolkit/operate/doctor/checks/keys';
import { checkContext } from '../../../check-context';
import { useAws } from '../../../cli/use-aws';
import { existing, synthesizeAdopted } from '../../../existing-parts';
import { changed } from '../../../refusals/rows';
import { type AwsAnswers, awsStub, ec2Answer } from '../../../servers/aws-stub';

const { project, stacks } = synthesizeAdopted();
const environment = project.environments[0]!;
let answers: AwsAnswers;
let stub: Awaited<ReturnType<typeof awsStub>>;
beforeAll(async () => {
  stub = await awsStub(() => answers);
});
useAws(() => stub.url);
afterAll(() => stub.stop());

const xml = (fields: object): string =>
  Object.entries(fields)
    .map(([name, value]) => `<${name}>${value}</${name}>`)
    .join('');
const items = (...all: readonly object[]) => all.map((one) => `<item>${xml(one)}</item>`).join('');

/** A row: other answers of AWS, the verdict, a part of what is found or advised, and a changed field of the environment. */
type Row = readonly [expected: string, verdict: string, other: AwsAnswers, field?: readonly [string, unknown]];

function table(check: Check, fitting: AwsAnswers, rows: readonly Row[]): void {
  test.each(rows.map((row) => [row[1], row[0], row] as const))(`${check.id}: %s: %s`, async (verdict, text, row) => {
    const [, , other, field] = row;
    answers = { ...fitting, ...other };
    const given = field ? (changed(environment, ...field) as typeof environment) : environment;
    const finding = await check.run(checkContext({ environment: given, stacks, variables: {}, now: new Date() }));
    expect(`${finding.verdict}: ${finding.found}. ${finding.fix}`).toContain(text);
    expect(finding.verdict).toBe(verdict);
  });
}

const { privateSubnets, intraSubnets, publicSubnets } = existing.network;
/** @param other Fields by the ID of a subnet. */
const subnets = (other: Readonly<Record<string, object>> = {}) => ({
  DescribeSubnets: ec2Answer(
    'subnetSet',
    [privateSubnets, intraSubnets, publicSubnets].flatMap((tier) =>
      Object.entries(tier).map(([availabilityZone, { id, cidr }]) =>
        xml({ subnetId: id, cidrBlock: cidr, availabilityZone, availableIpAddressCount: 250, ...other[id] }),
      ),
    ),
  ),
});
const mainTable = (route: object) => ({
  DescribeRouteTables: ec2Answer('routeTableSet', [
    xml({
      associationSet: items({ main: true }),
      routeSet: items({ destinationCidrBlock: '0.0.0.0/0', state: 'active', ...route }),
    }),
  ]),
});
const endpoints = (...services: readonly string[]) => ({
  DescribeVpcEndpoints: ec2Answer(
    'vpcEndpointSet',
    services.map((service) =>
      xml({
        ...{ serviceName: `com.amazonaws.ap-southeast-1.${service}`, state: 'available', privateDnsEnabled: true },
        vpcEndpointType: service === 's3' ? 'Gateway' : 'Interface',
        subnetIdSet: '<item>subnet-0000001a</item>',
      }),
    ),
  ),
});
const dns = (hostnames: boolean) => ({
  DescribeVpcAttribute: {
    body: xml({
      Response: xml({ enableDnsSupport: xml({ value: true }), enableDnsHostnames: xml({ value: hostnames }) }),
    }),
  },
});
const ranges = items({ cidrBlock: '10.81.0.0/16' });
const inVpc = {
  DescribeVpcs: ec2Answer('vpcSet', [
    xml({ cidrBlock: '10.80.0.0/16', ownerId: environment.account, cidrBlockAssociationSet: ranges }),
  ]),
  DescribeFlowLogs: ec2Answer('flowLogSet', [xml({ flowLogId: 'fl-1' })]),
  ...{ ...subnets(), ...mainTable({ natGatewayId: 'nat-1' }), ...endpoints(), ...dns(true) },
};
const withEndpoints = ['existing.network.endpointCidrs', ['10.80.52.0/24']] as const;
const withIngress = ['ingress', { certificateArns: [] }] as const;
const first = (fields: object) => subnets({ 'subnet-0000000a': fields });

table(vpc, inVpc, [
  ['vpc-0a1b2c3d, in ap-southeast-1a, ap-southeast-1b', 'ok', {}],
  ['ap-southeast-1 has no VPC vpc-0a1b2c3d', 'failure', { DescribeVpcs: ec2Answer('vpcSet', []) }],
  ['has the range 10.80.0.0/16, not 10.80.0.0/17', 'failure', {}, ['existing.network.cidr', '10.80.0.0/17']],
  ['has no range 10.82.0.0/16', 'failure', {}, ['existing.network.secondaryCidrs', ['10.82.0.0/16']]],
  ['--enable-dns-hostnames', 'failure', dns(false)],
  ['has no flow logs', 'warning', { DescribeFlowLogs: ec2Answer('flowLogSet', []) }],
  ['has no subnet subnet-0000000a', 'failure', first({ subnetId: 'subnet-9' })],
  ['is in ap-southeast-1c, not in ap-southeast-1a', 'failure', first({ availabilityZone: 'ap-southeast-1c' })],
  ['has the range 10.80.0.0/24, not 10.80.0.0/20', 'failure', first({ cidrBlock: '10.80.0.0/24' })],
  ['would give nodes public addresses', 'failure', first({ mapPublicIpOnLaunch: true })],
  ['9 free addresses, and needs at least 30', 'failure', first({ availableIpAddressCount: 9 })],
  ['needs about 120 for 4 nodes', 'warning', first({ availableIpAddressCount: 99 })],
  ['no route from subnet-0000000a, subnet-0000000b', 'failure', mainTable({ gatewayId: 'igw-1' })],
  ['no endpoint for autoscaling', 'failure', mainTable({ natGatewayId: 'nat-1', state: 'blackhole' })],
  ['no endpoint', 'warning', mainTable({ gatewayId: 'igw-1' }), ['existing.network.endpointCidrs', ['10.9.0.0/24']]],
  ['ok', 'ok', { ...mainTable({ state: 'blackhole' }), ...endpoints(...interfaceServices, 's3') }, withEndpoints],
  ["add '10.80.52.0/24' to existing.network.endpointCidrs", 'failure', endpoints('kms')],
  ['no interface endpoint for s3, iam', 'failure', {}, ['vault', { outboundCidrs: [], s3AndIamEndpoints: true }]],
  ['--resources subnet-0000002a subnet-0000002b --tags Key=kubernetes.io/role/elb', 'failure', {}, withIngress],
  ['subnet-0000002a has no route to an internet gateway', 'failure', {}, withIngress],
]);

table(routes, inVpc, [
  ['subnet-0000001a has no route to 10.200.0.0/16', 'warning', {}],
  ['10.200.0.0/16', 'ok', mainTable({ transitGatewayId: 'tgw-1' })],
]);

const root = { AWS: 'arn:aws:iam::444455556666:root' };
const everything = { Effect: 'Allow', Principal: root, Action: 'kms:*', Resource: '*' };
const keyPolicy = (...Statement: readonly object[]) => ({
  GetKeyPolicy: { body: { Policy: JSON.stringify({ Statement }) } },
});
const metadata = { KeyState: 'Enabled', KeySpec: 'SYMMETRIC_DEFAULT', KeyManager: 'CUSTOMER' };
const key = (fields: object = {}) => ({ DescribeKey: { body: { KeyMetadata: { ...metadata, ...fields } } } });
const noKey = { status: 400, body: { __type: 'NotFoundException' } };
const withoutReplica: AwsAnswers = {
  DescribeKey: (request) => (String(request).includes('southeast-2') ? noKey : key().DescribeKey),
};
const onlyRole = (role: string) => ({
  ...everything,
  Condition: { ArnLike: { 'aws:PrincipalArn': `arn:aws:iam::*:role/${role}` } },
});
const withKey = { ...key(), ...keyPolicy(everything) };

table(sealKey, withKey, [
  ['with a replica in ap-southeast-2', 'ok', {}],
  ['does not exist. correct existing.sealKey', 'failure', { DescribeKey: noKey }],
  ['--replica-region ap-southeast-2', 'failure', withoutReplica],
  ['cancel-key-deletion', 'failure', key({ KeyState: 'PendingDeletion' })],
  ['is an RSA_2048 key', 'failure', key({ KeySpec: 'RSA_2048' })],
  ['AWS manages', 'failure', key({ KeyManager: 'AWS' })],
  ['expires on 2030-01-01', 'warning', key({ ValidTo: 1893456000 })],
  ['not allow kms:Encrypt, kms:Decrypt to', 'failure', keyPolicy({ ...everything, Action: 'kms:Describe*' })],
  ['not allow kms:Decrypt to', 'failure', keyPolicy(everything, { ...everything, Effect: 'Deny', Action: 'kms:Dec*' })],
  ['not allow', 'failure', keyPolicy(onlyRole('admin'))],
  ['ok', 'ok', keyPolicy(onlyRole('strongroom-*-vault'))],
  ['has conditions', 'warning', keyPolicy({ ...everything, Condition: { StringEquals: { 'aws:SourceVpc': 'v' } } })],
]);

table(doctorsKey, withKey, [
  [`${existing.sealKey} in ap-southeast-1 is enabled`, 'ok', {}],
  ['as the owner of the key', 'failure', key({ KeyState: 'Disabled' })],
]);

const setting = (name: string, body: string | object) => ({ [`GET /acme-states?${name}`]: { body } });
const absent = (name: string, Code: string) => ({
  [`GET /acme-states?${name}`]: { status: 404, body: xml({ Error: xml({ Code }) }) },
});
const blocked = { BlockPublicAcls: true, IgnorePublicAcls: true, BlockPublicPolicy: true, RestrictPublicBuckets: true };
const statement = (fields: object) =>
  setting('policy', {
    Statement: {
      Sid: 'It',
      Effect: 'Deny',
      Principal: '*',
      Action: 's3:*',
      Resource: 'arn:aws:s3:::acme-states/*',
      ...fields,
    },
  });
const unless = (key: string, value: string) => statement({ Condition: { StringNotEquals: { [key]: value } } });
const puts = (key: string, value: string) =>
  statement({ Action: 's3:PutObject', Condition: { StringNotEquals: { [`s3:x-amz-server-side-${key}`]: value } } });
const expiry = (Prefix: string) =>
  setting(
    'lifecycle',
    xml({
      LifecycleConfiguration: xml({
        Rule: xml({ ID: 'old', Status: 'Enabled', Filter: xml({ Prefix }), Expiration: xml({ Days: 30 }) }),
      }),
    }),
  );

table(
  bucket,
  {
    ...withKey,
    ...setting('location', '<LocationConstraint xmlns="s3">ap-southeast-1</LocationConstraint>'),
    ...setting('versioning', xml({ VersioningConfiguration: xml({ Status: 'Enabled' }) })),
    ...setting('publicAccessBlock', xml({ PublicAccessBlockConfiguration: xml(blocked) })),
    ...statement({ Condition: { Bool: { 'aws:SecureTransport': false } } }),
    ...absent('lifecycle', 'NoSuchLifecycleConfiguration'),
  },
  [
    ['s3://acme-states/teams/vault/adopted/', 'ok', {}],
    ['the bucket acme-states does not exist', 'failure', absent('location', 'NoSuchBucket')],
    ['is in us-east-1', 'failure', setting('location', '<LocationConstraint/>')],
    ['has no versioning', 'failure', setting('versioning', '<VersioningConfiguration/>')],
    [
      'does not block all public access',
      'warning',
      absent('publicAccessBlock', 'NoSuchPublicAccessBlockConfiguration'),
    ],
    ['to everyone', 'failure', statement({ Effect: 'Allow' })],
    ['to everyone', 'failure', statement({ Effect: 'Allow', Principal: undefined, NotPrincipal: root })],
    ['replace NotPrincipal', 'failure', statement({ Principal: undefined, NotPrincipal: root })],
    ['ok', 'ok', statement({ Resource: undefined, NotResource: 'arn:aws:s3:::acme-states/teams/vault/*' })],
    ['denies s3:PutObject', 'failure', puts('encryption', 'AES256')],
    ['set existing.stateBucket.keyArn to arn:other', 'failure', puts('encryption-aws-kms-key-id', 'arn:other')],
    ['ok', 'ok', puts('encryption-aws-kms-key-id', existing.stateBucket.keyArn)],
    ['can deny', 'warning', unless('aws:SourceVpce', 'vpce-1')],
    ['the lifecycle rule old would delete', 'failure', expiry('teams/')],
    ['ok', 'ok', expiry('logs/')],
    ['is Disabled', 'failure', key({ KeyState: 'Disabled' })],
  ],
);

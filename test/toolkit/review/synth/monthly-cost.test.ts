import type { Block } from '../../../../synth/terraform-json';
import { costEstimate, monthlyCost } from '../../../../toolkit/review/synth/monthly-cost';
import { synthesizeAll } from '../../../all-stacks';
import { resource, stackOf } from '../../../checks/guardrails/findings';

const inRegion = (region: string, json: Block) => monthlyCost(stackOf({ provider: { aws: [{ region }] }, ...json }));
const cost = (type: string, config: Block) => inRegion('ap-southeast-1', resource(type, config));
const group = (instance_types: readonly string[], desired_size: number) =>
  cost('aws_eks_node_group', { instance_types, scaling_config: { desired_size, min_size: 1, max_size: 9 } })!;

test('a node group costs as much as its desired number of nodes, of its first type', () => {
  const one = group(['m6i.large'], 1);
  expect(one).toBeGreaterThan(0);
  expect(group(['m6i.large', 'x9.large'], 3)).toBeCloseTo(3 * one);
  expect(group(['m6i.4xlarge'], 1)).toBeCloseTo(8 * one);
  expect(group(['m6i.large'], 0)).toBe(0);
});

test('disks of nodes and volumes of Vault count by their size', () => {
  const disk = (volume_size: number) => ({
    resource: {
      aws_launch_template: { it: { block_device_mappings: [{ ebs: { volume_size } }] }, other: {} },
      aws_eks_node_group: {
        it: {
          instance_types: ['t3.large'],
          scaling_config: { desired_size: 2 },
          launch_template: { id: '${aws_launch_template.it.id}' },
        },
      },
    },
  });
  const [small, large] = [20, 70].map((size) => inRegion('ap-southeast-1', disk(size))!);
  const values = 'server: { dataStorage: { size: 30Gi }, auditStorage: { size: 20Gi }, ha: { replicas: 2 } }';
  expect(large! - small!).toBeCloseTo(cost('helm_release', { values: [values] })!);
  expect(large).toBeGreaterThan(small!);
});

test('an interface endpoint is billed in each zone, a gateway endpoint is free', () => {
  const endpoint = (vpc_endpoint_type: string, ...subnet_ids: string[]) =>
    cost('aws_vpc_endpoint', { vpc_endpoint_type, subnet_ids })!;
  expect(endpoint('Interface', 'a', 'b', 'c')).toBeCloseTo(3 * endpoint('Interface', 'a'));
  expect(endpoint('Interface', 'a')).toBeGreaterThan(0);
  expect(endpoint('Gateway')).toBe(0);
});

test('a copy of a secret costs as much as the secret, and only Services with a load balancer cost money', () => {
  const secret = (config: Block) => cost('aws_secretsmanager_secret', config)!;
  expect(secret({ replica: [{ region: 'ap-southeast-2' }] })).toBe(2 * secret({}));
  expect(cost('kubernetes_service_v1', { spec: { type: 'ClusterIP' } })).toBe(0);
  expect(cost('kubernetes_service_v1', { spec: { type: 'LoadBalancer' } })).toBeGreaterThan(0);
});

test('an unknown region or instance type makes the cost unknown', () => {
  expect(group(['x9.large'], 1)).toBeUndefined();
  expect(group(['m6i.metal'], 1)).toBeUndefined();
  expect(inRegion('eu-west-1', resource('aws_nat_gateway', {}))).toBeUndefined();
  expect(inRegion('eu-west-1', resource('aws_iam_role', {}))).toBe(0);
  const replica = { provider: { aws: [{ region: 'ap-southeast-1' }, { region: 'eu-west-1', alias: 'far' }] } };
  const key = { ...replica, ...resource('aws_kms_replica_key', { provider: 'aws.far' }) };
  expect(monthlyCost(stackOf(key))).toBeUndefined();
});

test('an estimate names each region whose prices it uses', () => {
  const nodes = (region: string, type: string) =>
    stackOf({
      provider: { aws: [{ region }] },
      ...resource('aws_eks_node_group', { instance_types: [type], scaling_config: { desired_size: 1 } }),
    });
  const inSydney = nodes('ap-southeast-2', 't4g.medium');
  expect(costEstimate([inSydney])).toEqual({ monthly: 0.0424 * 730, pricesOf: ['ap-southeast-2'] });
  expect(costEstimate([inSydney, nodes('eu-west-1', 'm7g.xlarge')])).toEqual({
    monthly: 0.0424 * 730 + 0.204 * 730,
    pricesOf: ['ap-southeast-1', 'ap-southeast-2'],
  });
  expect(costEstimate([nodes('ap-southeast-2', 'm7g.large')]).pricesOf).toEqual(['ap-southeast-1']);
  expect(costEstimate([inSydney, nodes('eu-west-1', 'x9.large')]).monthly).toBeNull();
});

const { environments, stacks } = synthesizeAll();

test('the costs of all environments in regions with prices are known', () => {
  const inPricedRegion = environments.filter(
    ({ region }) => inRegion(region, resource('aws_nat_gateway', {})) !== undefined,
  );
  const priced = stacks.filter(({ environment }) => inPricedRegion.some(({ name }) => name === environment.name));
  expect(priced.length).toBeGreaterThan(0);
  expect(priced.filter((stack) => monthlyCost(stack) === undefined).map(({ name }) => name)).toEqual([]);
});

test.each(environments)('$name pays for interface endpoints only in production', ({ name, production }) => {
  const endpoints = stacks.find((stack) => stack.name === `${name}-network`)!.resources('aws_vpc_endpoint');
  const billed = endpoints.filter(({ config }) => config['vpc_endpoint_type'] === 'Interface');
  expect(billed.length > 0).toBe(production);
});

/** Types that AWS does not bill by the hour or the month, or only by what they store. */
const free = [
  /^aws_(iam|s3|sns)_/,
  /^aws_(default_)?(route|security_group|subnet|vpc$|vpc_security_group|internet_gateway)/,
  /^aws_eks_(access|addon|pod_identity)/,
  /^aws_(cloudwatch_log_\w+|flow_log|kms_alias|launch_template|secretsmanager_secret_policy)$/,
];

test('every type of AWS resource has a price or is free', () => {
  const types = new Set(stacks.flatMap((stack) => stack.allResources().map(({ type }) => type)));
  const priced = (type: string) => inRegion('eu-west-1', resource(type, {})) === undefined;
  const unknown = [...types].filter((type) => type.startsWith('aws_') && !free.some((one) => one.test(type)));
  expect(unknown.filter((type) => !priced(type))).toEqual([]);
});

import { isWithin, overlap } from '../../constructs/network/cidr';
import { subnetPlan } from '../../constructs/network/subnet-plan';
import { Addresses } from '../../region/network';
import { loadEnvironments } from '../example/project';

const environment = loadEnvironments().find(({ name }) => name === 'local')!;
const addresses = new Addresses(environment);
const plan = subnetPlan(environment.network.cidr, environment.network.availabilityZones);
const zones = environment.network.availabilityZones.map((zone) => ({ zone, subnet: plan.private[zone]! }));

test('the control plane and the resolver are where network policies expect them', () => {
  expect(isWithin(`${addresses.apiServer}/32`, Object.values(plan.intra)[0]!)).toBe(true);
  expect(addresses.dns).toBe('10.64.0.2');
});

test('AWS has a public address, unless the VPC has endpoints', () => {
  expect(overlap(`${addresses.aws}/32`, environment.network.cidr)).toBe(false);
  const production = new Addresses({ ...environment, production: true });
  expect(isWithin(`${production.aws}/32`, zones[0]!.subnet)).toBe(true);
});

test.each(zones)('nodes and pods of $zone have their own addresses in its private subnet', ({ zone, subnet }) => {
  const nodes = [0, 1, 2].map((index) => addresses.node(zone, index));
  const blocks = nodes.flatMap(({ address, pods }) => [`${address}/32`, pods]);
  for (const block of blocks) expect(isWithin(block, subnet)).toBe(true);
  const overlaps = blocks.flatMap((one, index) => blocks.slice(index + 1).filter((other) => overlap(one, other)));
  expect(overlaps).toEqual([]);
});

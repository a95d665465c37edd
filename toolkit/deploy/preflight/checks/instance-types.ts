import { EC2Client, paginateDescribeInstanceTypeOfferings } from '@aws-sdk/client-ec2';
import { failure, ok } from '../../../../checks/compliance/finding';
import { isGraviton } from '../../../../constructs/cluster/architecture';
import { awsAccess, awsRefusal } from '../../../clients/aws';
import type { Target } from '../../../context';
import type { Check } from '../../../operate/doctor/check';

/** Families for general use, from which a substitute of the same architecture is proposed. */
const families = ['t3', 'm6i', 'm7i', 'm5', 't4g', 'm6g', 'm7g', 'm8g'];

export const instanceTypes: Check = {
  id: 'instance-types',
  why: 'EKS fails a node group with a type that one of its zones lacks, after it has created the control plane.',
  run: async (context) => {
    const { environment } = context;
    const { cluster, network, vault } = environment;
    const zones = network.availabilityZones;
    const used = [
      ...Object.entries(cluster.nodeGroups).flatMap(([name, group]) =>
        group.instanceTypes.map((type) => ({ type, field: `cluster.nodeGroups.${name}.instanceTypes` })),
      ),
      { type: vault.instanceType, field: 'vault.instanceType' },
    ];
    const types = [...new Set(used.map(({ type }) => type))];
    const offered = await offerings(context, [...new Set([...types, ...types.flatMap(ofSameSize)])]);
    const empty = zones.filter((zone) => !offered.has(zone));
    if (empty.length > 0 && offered.size > 0) {
      return failure(
        `the account has none of these types in ${empty.join(', ')}`,
        `set ${environment.existing.network ? 'existing.network.privateSubnets' : 'network.availabilityZones'} to zones among ${[...offered.keys()].sort().join(', ')}`,
      );
    }
    const lacking = (type: string) => zones.filter((zone) => !offered.get(zone)?.has(type));
    const missing = types.filter((type) => lacking(type).length > 0);
    if (missing.length === 0) return ok(`${types.join(', ')} in ${zones.join(', ')}`);
    const fixes = used
      .filter(({ type }) => missing.includes(type))
      .map(({ type, field }) => {
        const others = ofSameSize(type).filter((other) => lacking(other).length === 0);
        return `${field}: replace ${type}${others.length > 0 ? `. All zones have ${others.join(', ')}` : ''}`;
      });
    return failure(missing.map((type) => `no ${type} in ${lacking(type).join(', ')}`).join('; '), fixes.join('\n'));
  },
};

function ofSameSize(type: string): readonly string[] {
  return families
    .filter((family) => isGraviton(family) === isGraviton(type))
    .map((family) => `${family}.${type.split('.')[1]}`);
}

/** Returns those of the types that the account can start, by zone. Each account has its own letters for the zones. */
async function offerings(target: Target, types: readonly string[]): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const offered = new Map<string, Set<string>>();
  const pages = paginateDescribeInstanceTypeOfferings(
    { client: new EC2Client(awsAccess(target)) },
    { LocationType: 'availability-zone', Filters: [{ Name: 'instance-type', Values: [...types] }] },
  );
  try {
    for await (const { InstanceTypeOfferings = [] } of pages) {
      for (const { Location = '', InstanceType = '' } of InstanceTypeOfferings) {
        offered.set(Location, (offered.get(Location) ?? new Set<string>()).add(InstanceType));
      }
    }
  } catch (error) {
    throw awsRefusal('Cannot read the instance types', error as Error);
  }
  return offered;
}

import type { Route, Subnet } from '@aws-sdk/client-ec2';
import { type Finding, failure, warning } from '../../../../checks/compliance/finding';
import type { SynthesizedStack } from '../../../../synth/synthesized-stack';
import { blocks, texts } from '../../../../synth/terraform-json';
import type { Check } from '../../../operate/doctor/check';
import { summary } from './problems';
import { leadsToInternetGateway, VpcReader } from './vpc-reader';
import { waysOut } from './ways-out';

const askOwner = (what: string) => `ask the owner of the VPC to ${what}`;

/** EKS needs 6 free addresses in each subnet, and a load balancer 8. */
const LEAST_ADDRESSES = 8;
/** The network add-on takes about as many for a node of the size `large`. */
const ADDRESSES_OF_A_NODE = 30;

/** @see https://docs.aws.amazon.com/eks/latest/userguide/network-reqs.html */
export const vpc: Check = {
  id: 'existing-vpc',
  why: 'Nodes join the cluster only with DNS, free addresses and a way to AWS. Network policies rely on the declared ranges.',
  concerns: ({ existing }) => existing.network !== undefined,
  run: async (context) => {
    const { environment, stacks } = context;
    const reader = new VpcReader(context);
    const { vpcId, cidr, secondaryCidrs } = reader.declared;
    const found = await reader.vpc();
    if (!found) return failure(`${environment.region} has no VPC ${vpcId}`, 'correct existing.network.vpcId');
    const [subnets, routesOf, endpoints] = await Promise.all([reader.subnets(), reader.routes(), reader.endpoints()]);
    const problems = [...subnetProblems(reader, subnets, stacks)];
    // The other problems of a wrong subnet would mislead.
    if (!problems.some(({ fix }) => fix?.startsWith('correct'))) {
      problems.push(...waysOut(environment, stacks, { subnets, routesOf, endpoints }));
      if (environment.ingress) problems.push(...publicProblems(reader, subnets, routesOf));
    }

    const ranges = found.CidrBlockAssociationSet?.map(({ CidrBlock }) => CidrBlock) ?? [];
    if (found.CidrBlock !== cidr) {
      problems.push(failure(`${vpcId} has the range ${found.CidrBlock}, not ${cidr}`, 'correct existing.network.cidr'));
    }
    for (const block of secondaryCidrs.filter((one) => !ranges.includes(one))) {
      problems.push(failure(`${vpcId} has no range ${block}`, 'correct existing.network.secondaryCidrs'));
    }
    for (const [attribute, option] of [
      ['enableDnsSupport', '--enable-dns-support'],
      ['enableDnsHostnames', '--enable-dns-hostnames'],
    ] as const) {
      if (await reader.hasDns(attribute)) continue;
      const command = `aws ec2 modify-vpc-attribute --vpc-id ${vpcId} ${option} --region ${environment.region}`;
      problems.push(failure(`${attribute} is off`, askOwner(`run: ${command}`)));
    }
    // Only the account that owns a shared VPC sees its flow logs.
    if (found.OwnerId === environment.account && !(await reader.hasFlowLogs())) {
      problems.push(warning(`${vpcId} has no flow logs`, askOwner('turn on flow logs')));
    }
    return summary(problems, `${vpcId}, in ${environment.network.availabilityZones.join(', ')}`);
  },
};

function* subnetProblems(
  { declared }: VpcReader,
  subnets: readonly Subnet[],
  stacks: readonly SynthesizedStack[],
): Iterable<Finding> {
  const { vpcId, privateSubnets, intraSubnets = {}, publicSubnets = {} } = declared;
  for (const [tier, byZone] of Object.entries({ privateSubnets, intraSubnets, publicSubnets })) {
    for (const [zone, { id, cidr }] of Object.entries(byZone)) {
      const correct = `correct existing.network.${tier}`;
      const subnet = subnets.find(({ SubnetId }) => SubnetId === id);
      if (!subnet) {
        yield failure(`${vpcId} has no subnet ${id}`, correct);
        continue;
      }
      const { AvailabilityZone, CidrBlock, AvailableIpAddressCount: free = 0, MapPublicIpOnLaunch } = subnet;
      if (AvailabilityZone !== zone) yield failure(`${id} is in ${AvailabilityZone}, not in ${zone}`, correct);
      if (CidrBlock !== cidr) yield failure(`${id} has the range ${CidrBlock}, not ${cidr}`, correct);
      const nodes = mostNodesIn(id, stacks);
      if (nodes > 0 && MapPublicIpOnLaunch) {
        yield failure(`${id} would give nodes public addresses`, 'use subnets that assign no public addresses');
      }
      const least = nodes > 0 ? ADDRESSES_OF_A_NODE : LEAST_ADDRESSES;
      const wanted = Math.max(least, nodes * ADDRESSES_OF_A_NODE);
      if (free < wanted) {
        const found = `${id} has ${free} free addresses, and needs ${free < least ? `at least ${least}` : `about ${wanted} for ${nodes} nodes`}`;
        yield (free < least ? failure : warning)(found, 'use subnets with more free addresses');
      }
    }
  }
}

function mostNodesIn(subnetId: string, stacks: readonly SynthesizedStack[]): number {
  const shares = stacks
    .flatMap((stack) => stack.resources('aws_eks_node_group'))
    .map(({ config }) => ({ ids: texts(config['subnet_ids']), max: blocks(config['scaling_config'])[0]?.['max_size'] }))
    .map(({ ids, max }) => (ids.includes(subnetId) ? Math.ceil(Number(max) / ids.length) : 0));
  return shares.reduce((sum, share) => sum + share, 0);
}

/** The controller finds the subnets of public load balancers by a tag. Vault's own load balancer names its subnets, and needs none. */
function* publicProblems(
  { declared }: VpcReader,
  subnets: readonly Subnet[],
  routesOf: (subnetId: string) => readonly Route[],
): Iterable<Finding> {
  const tag = 'kubernetes.io/role/elb';
  const ids = Object.values(declared.publicSubnets ?? {}).map(({ id }) => id);
  const tagged = subnets
    .filter(({ Tags }) => Tags?.some(({ Key, Value }) => Key === tag && (Value === '1' || !Value)))
    .map(({ SubnetId = '' }) => SubnetId);
  const untagged = ids.filter((id) => !tagged.includes(id));
  if (untagged.length > 0) {
    const command = `aws ec2 create-tags --resources ${untagged.join(' ')} --tags Key=${tag},Value=1`;
    yield failure(`the tag ${tag} is missing on ${untagged.join(', ')}`, askOwner(`run: ${command}`));
  }
  const others = tagged.filter((id) => !ids.includes(id));
  if (others.length > 0) {
    yield warning(
      `load balancers can also be put into ${others.join(', ')}, from where network policies refuse them`,
      `name the subnets with the tag ${tag} in existing.network.publicSubnets`,
    );
  }
  for (const id of ids.filter((one) => !routesOf(one).some(leadsToInternetGateway))) {
    yield failure(`${id} has no route to an internet gateway`, 'name public subnets in existing.network.publicSubnets');
  }
}

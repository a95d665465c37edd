import { lookup } from 'node:dns/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  DescribeNatGatewaysCommand,
  DescribeNetworkInterfacesCommand,
  DescribeSecurityGroupsCommand,
  EC2Client,
  type NetworkInterface,
} from '@aws-sdk/client-ec2';
import { UserError } from '../../../constructs/user-error';
import { nameOf } from '../../../stacks/names';
import { awsAccess, awsRefusal } from '../../clients/aws';
import type { Caller, Target } from '../../context';
import { type State, storedState } from '../../terraform/state-store';
import { table } from '../../text';

/** Something that keeps a VPC from being deleted, or that would stop working during the deletion. */
interface User {
  readonly id: string;
  readonly what: string;
  /** How to delete it. */
  readonly fix: string;
  /** Whether AWS deletes it soon, because its cluster or load balancer is deleted. */
  readonly ending?: boolean;
}

const WAIT_SECONDS = 300;
const PAUSE_SECONDS = 10;

/**
 * Terraform deletes NAT gateways and endpoints first. A machine that needs them would lose its connection, and leave the state locked. Such a
 * machine has a network interface in the VPC, or resolves the names of AWS to its endpoints.
 *
 * @param stack Name of the stack with the VPC. All others that use the VPC are destroyed already.
 * @throws UserError if the VPC has network interfaces or security groups that the stack does not own, or if this machine depends on it.
 */
export async function refuseWhileInUse(context: Caller & Target, stack: string): Promise<void> {
  const { environment, io } = context;
  const { state } = await storedState(context, stack);
  const managed = state?.resources.filter(({ mode }) => mode === 'managed') ?? [];
  const vpc = managed.find(({ type }) => type === 'aws_vpc')?.instances[0]?.attributes?.['id'];
  if (typeof vpc !== 'string') return;
  const read = () =>
    usersOf(context, vpc, idsIn(managed)).catch((error: Error) => {
      throw awsRefusal(`Cannot read what uses ${vpc}`, error);
    });
  let users = await read();
  for (let waited = 0; waited < WAIT_SECONDS && users.some(({ ending }) => ending); waited += PAUSE_SECONDS) {
    if (waited === 0) io.info('Waiting for AWS to delete the network interfaces of the cluster');
    await sleep(PAUSE_SECONDS * 1000);
    users = await read();
  }
  if (users.length === 0) return;
  throw new UserError(
    [
      `The stack ${stack} was not destroyed, because its VPC ${vpc} is still in use.\n`,
      table(
        ['id', 'what', 'to do'],
        users.map(({ id, what, fix }) => [id, what, fix]),
      ),
      `\nDo this in ${environment.region}, in this order. Then run the same command on a machine outside the VPC. It does not need the cluster.`,
    ].join('\n'),
  );
}

/** IDs of the resources that a stack deletes, and of their network interfaces. */
function idsIn(resources: State['resources']): ReadonlySet<unknown> {
  return new Set(
    resources
      .flatMap(({ instances }) => instances)
      .flatMap(({ attributes = {} }) => [attributes['id'], attributes['network_interface_ids']])
      .flat()
      .filter(Boolean),
  );
}

async function usersOf(target: Target, vpc: string, owned: ReadonlySet<unknown>): Promise<readonly User[]> {
  const { environment } = target;
  const ec2 = new EC2Client(awsAccess(target));
  let host = '';
  ec2.middlewareStack.add(
    (next) => (args) => {
      host = (args.request as { readonly hostname: string }).hostname;
      return next(args);
    },
    { step: 'finalizeRequest' },
  );
  // Without MaxResults, EC2 returns everything in one answer.
  const inVpc = { Filters: [{ Name: 'vpc-id', Values: [vpc] }] };
  const [{ NetworkInterfaces = [] }, { SecurityGroups = [] }, { NatGateways = [] }] = await Promise.all([
    ec2.send(new DescribeNetworkInterfacesCommand(inVpc)),
    ec2.send(new DescribeSecurityGroupsCommand(inVpc)),
    ec2.send(new DescribeNatGatewaysCommand({ Filter: inVpc.Filters })),
  ]);
  // Behind a proxy, the name may not resolve here.
  const addresses = (await lookup(host, { all: true }).catch(() => [])).map(({ address }) => address);
  const endpoint = NetworkInterfaces.find(({ PrivateIpAddress = '' }) => addresses.includes(PrivateIpAddress));
  // The interface of a NAT gateway ends with it.
  const ofGateways = NatGateways.filter(
    ({ NatGatewayId, State = '' }) => owned.has(NatGatewayId) || State.startsWith('delet'),
  )
    .flatMap(({ NatGatewayAddresses = [] }) => NatGatewayAddresses)
    .map(({ NetworkInterfaceId }) => NetworkInterfaceId);
  // After an interrupted apply, the state has only the ID of an endpoint. The description of its interfaces ends with that ID.
  const isOwned = ({ NetworkInterfaceId, Description = '' }: NetworkInterface) =>
    ofGateways.includes(NetworkInterfaceId) ||
    owned.has(NetworkInterfaceId) ||
    owned.has(/\bvpce-\w+$/.exec(Description)?.[0]);
  return [
    ...NetworkInterfaces.filter((one) => !isOwned(one)).map((one) => interfaceUser(one, nameOf(environment))),
    ...SecurityGroups.filter(({ GroupId, GroupName }) => GroupName !== 'default' && !owned.has(GroupId)).map(
      ({ GroupId = '', GroupName }) => ({
        id: GroupId,
        what: `security group ${GroupName}`,
        fix: `aws ec2 delete-security-group --group-id ${GroupId}`,
      }),
    ),
    ...(endpoint
      ? [{ id: 'this machine', what: `reaches AWS through ${endpoint.NetworkInterfaceId}`, fix: 'use another network' }]
      : []),
  ];
}

function interfaceUser(one: NetworkInterface, name: string): User {
  const { NetworkInterfaceId: id = '', Attachment, Description = '', PrivateIpAddress, RequesterManaged } = one;
  const instance = Attachment?.InstanceId;
  if (instance) {
    return { id, what: `machine ${PrivateIpAddress}`, fix: `aws ec2 terminate-instances --instance-ids ${instance}` };
  }
  const what = Description || `network interface ${PrivateIpAddress}`;
  if (!Attachment && !RequesterManaged)
    return { id, what, fix: `aws ec2 delete-network-interface --network-interface-id ${id}` };
  const ending = Description === `Amazon EKS ${name}` || Description.startsWith(`ELB net/${name}-vault/`);
  return { id, what, fix: 'delete the resource that it belongs to', ending };
}

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Environment } from '../config/environment';
import { prefixOf, subnetOf } from '../constructs/network/cidr';
import { subnetPlan } from '../constructs/network/subnet-plan';
import { hasInterfaceEndpoints } from '../stacks/network-stack';
import { regionFolder } from './namespaces';

/** Address of all servers outside AWS that the region has. It is public, because network policies treat public addresses differently. */
export const internet = '203.0.113.10';
const publicAddresses = '203.0.113.0/24';

/** Addresses of a region. They are in the subnets that the network stack plans, so that network policies work as on AWS. */
export class Addresses {
  private readonly plan;
  /** First zone, in which everything is that the region has once. */
  private readonly zone: string;

  constructor(readonly environment: Environment) {
    const { cidr, availabilityZones } = environment.network;
    this.plan = subnetPlan(cidr, availabilityZones);
    this.zone = availabilityZones[0]!;
  }

  /** Resolver of the VPC, which AWS puts there too. */
  get dns(): string {
    return addressIn(this.environment.network.cidr, 2);
  }

  get aws(): string {
    return this.service(5);
  }

  /** The server of all services answers here too. This address can be unreachable on its own. */
  get kms(): string {
    return this.service(8);
  }

  get eks(): string {
    return this.service(6);
  }

  /** Address of an AWS service: a public one, unless the VPC has endpoints. */
  private service(index: number): string {
    const endpoints = hasInterfaceEndpoints(this.environment);
    return addressIn(endpoints ? this.plan.private[this.zone]! : publicAddresses, index);
  }

  /** RDS and ElastiCache. */
  get databases(): string {
    return addressIn(this.plan.private[this.zone]!, 7);
  }

  get apiServer(): string {
    return addressIn(this.plan.intra[this.zone]!, 10);
  }

  /** The Service `kubernetes`. */
  get firstService(): string {
    return addressIn(this.environment.cluster.serviceCidr, 1);
  }

  /** The Service `kube-dns`, where EKS puts it too. */
  get clusterDns(): string {
    return addressIn(this.environment.cluster.serviceCidr, 10);
  }

  /** A node, and the block of its pods. @param index Counts the nodes of the zone. */
  node(zone: string, index: number): { readonly address: string; readonly pods: string } {
    const subnet = this.plan.private[zone]!;
    return { address: addressIn(subnet, 10 + index), pods: subnetOf(subnet, 24 - prefixOf(subnet), index + 1) };
  }
}

function addressIn(block: string, index: number): string {
  return subnetOf(block, 32 - prefixOf(block), index).replace('/32', '');
}

/** The VPC: a bridge, to which the control plane, AWS and all nodes are connected. */
export function createVpc(addresses: Addresses): void {
  const { cidr } = addresses.environment.network;
  // On many machines, this is a link to a file below /run.
  const resolver = realpathSync('/etc/resolv.conf');
  // Network namespaces of nodes get names there, which must not appear on the machine.
  execFileSync('mount', ['-t', 'tmpfs', 'region', '/run']);
  // Nodes see the volumes that are mounted after their start.
  execFileSync('mount', ['--make-rshared', '/']);
  mkdirSync('/run/netns');
  mkdirSync(dirname(resolver), { recursive: true });
  if (!existsSync(resolver)) writeFileSync(resolver, '');
  const own = join(regionFolder, 'resolv.conf');
  writeFileSync(own, `nameserver ${addresses.dns}\n`);
  execFileSync('mount', ['--bind', own, resolver]);
  ip(
    'link set lo up',
    'link add vpc type bridge',
    'link set vpc up',
    `addr add ${addresses.dns}/${prefixOf(cidr)} dev vpc`,
  );
  const { aws, kms, eks, databases, apiServer } = addresses;
  for (const own of [aws, kms, eks, databases, apiServer, internet]) setAddress(own, 'add');
  for (const chain of ['PREROUTING', 'OUTPUT']) {
    const rule = ['-d', kms, '-j', 'DNAT', '--to-destination', aws];
    execFileSync('iptables', ['-t', 'nat', '-A', chain, ...rule]);
  }
}

/** Connects a node to the VPC, in a network namespace of its name. @param others Nodes that are connected already. */
export function connectNode(
  node: NodeNetwork,
  others: readonly NodeNetwork[],
  { dns: gateway, apiServer, environment }: Addresses,
): void {
  const { cidr } = environment.network;
  const { name, address: own, pods } = node;
  ip(
    `netns add ${name}`,
    `link add ${name} type veth peer name eth0 netns ${name}`,
    `link set ${name} master vpc up`,
    // Only the API server calls pods from here. Network policies allow its address.
    `route add ${pods} via ${own} src ${apiServer}`,
  );
  inNode(
    name,
    'link set lo up',
    'link set eth0 up',
    `addr add ${own}/${prefixOf(cidr)} dev eth0`,
    `route add default via ${gateway}`,
    ...others.map((other) => `route add ${other.pods} via ${other.address}`),
  );
  for (const other of others) inNode(other.name, `route add ${pods} via ${own}`);
}

/** Connects a node to the VPC, or disconnects it: nothing reaches it then, and nobody gets an answer. */
export function setLink(node: string, state: 'up' | 'down'): void {
  ip(`link set ${node} ${state}`);
}

/** Drops all packets to an address of the control plane, or stops that. */
export function setReachable(address: string, reachable: boolean): void {
  // Before the address is translated.
  const rule = ['PREROUTING', '--destination', address, '--jump', 'DROP'];
  execFileSync('iptables', ['--table=mangle', reachable ? '--delete' : '--insert', ...rule]);
}

/** Adds an address at which servers outside the cluster can listen, or removes it. */
export function setAddress(address: string, state: 'add' | 'del'): void {
  ip(`addr ${state} ${address}/32 dev vpc`);
}

export interface NodeNetwork {
  readonly name: string;
  readonly zone: string;
  readonly address: string;
  readonly pods: string;
}

/** Command line that runs a program in the network of a node. */
export function inNetworkOf(node: string, command: readonly string[]): readonly [string, ...string[]] {
  return ['nsenter', `--net=/run/netns/${node}`, ...command];
}

function ip(...commands: readonly string[]): void {
  execFileSync('ip', ['-batch', '-'], { input: commands.join('\n'), stdio: ['pipe', 'ignore', 'inherit'] });
}

function inNode(name: string, ...commands: readonly string[]): void {
  execFileSync('ip', ['-n', name, '-batch', '-'], { input: commands.join('\n'), stdio: ['pipe', 'ignore', 'inherit'] });
}

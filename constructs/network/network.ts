import { DefaultRouteTable } from '@cdktf/provider-aws/lib/default-route-table';
import { DefaultSecurityGroup } from '@cdktf/provider-aws/lib/default-security-group';
import { Eip } from '@cdktf/provider-aws/lib/eip';
import { InternetGateway } from '@cdktf/provider-aws/lib/internet-gateway';
import { NatGateway } from '@cdktf/provider-aws/lib/nat-gateway';
import { Route } from '@cdktf/provider-aws/lib/route';
import { RouteTable } from '@cdktf/provider-aws/lib/route-table';
import { RouteTableAssociation } from '@cdktf/provider-aws/lib/route-table-association';
import { Subnet } from '@cdktf/provider-aws/lib/subnet';
import { Vpc } from '@cdktf/provider-aws/lib/vpc';
import { Construct } from 'constructs';
import { z } from 'zod';
import { availabilityZone, list, literal, namePrefix, privateCidr } from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';
import { routes, routeTarget } from './routes';
import { subnetPlan } from './subnet-plan';

export interface NetworkProps {
  /** First part of the names of the VPC and of everything in it. */
  readonly name: string;
  /** Private range of the VPC, from /16 to /20. */
  readonly cidr: string;
  /** Two or three availability zones of the region. Adding one later changes nothing in the others. */
  readonly availabilityZones: readonly string[];
  /**
   * NAT gateways, through which private subnets reach the internet. `perAz` makes one for each zone. `single` makes one for all zones,
   * which fails with its zone. `none` makes none.
   */
  readonly nat: 'none' | 'single' | 'perAz';
  /**
   * Routes from the private and the intra subnets to connected networks: for each private range, the ID of a transit gateway, a peering
   * connection or a virtual private gateway.
   *
   * @default - none
   */
  readonly routes?: Readonly<Record<string, string>>;
}

const schema = z.strictObject({
  name: namePrefix,
  cidr: literal(privateCidr(16, 20, '10.16.0.0/16')),
  availabilityZones: list(availabilityZone, 2)
    .max(3)
    .refine((zones) => new Set(zones.map((zone) => zone.slice(0, -1))).size === 1, {
      error: ({ input }) => `${(input as string[]).join(', ')} are not in the same region. Use zones of one region.`,
    }),
  nat: z.enum(['none', 'single', 'perAz']),
  routes: routes.exactOptional(),
} satisfies PropSchemas<NetworkProps>);

/** IDs by zone name. */
type ByZone = Readonly<Record<string, string>>;

/** A VPC and the subnets of a cluster: a {@link Network}, or the IDs of one that exists. */
export interface INetwork {
  /** ID of the VPC. */
  readonly vpcId: string;
  /** IDs of the subnets of nodes and pods, by zone. */
  readonly privateSubnetIds: ByZone;
  /** IDs of the subnets of the control plane, by zone. */
  readonly intraSubnetIds: ByZone;
}

/**
 * A VPC with three tiers of subnets: public for load balancers and NAT gateways, private for nodes and endpoints, intra for the control
 * plane. No subnet assigns public addresses. The default security group and the default route table are empty.
 *
 * @example
 * new Network(scope, 'qa', { name: 'qa', cidr: '10.16.0.0/16', availabilityZones: ['eu-central-1a', 'eu-central-1b'], nat: 'single' });
 */
export class Network extends Construct implements INetwork {
  readonly vpcId: string;
  readonly privateSubnetIds: ByZone;
  readonly intraSubnetIds: ByZone;
  /** Route tables of the private and the intra subnets. */
  readonly innerRouteTableIds: readonly string[];

  constructor(
    scope: Construct,
    id: string,
    private readonly props: NetworkProps,
  ) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { name, cidr, availabilityZones: zones } = props;
    const vpc = new Vpc(this, 'Resource', {
      cidrBlock: cidr,
      enableDnsSupport: true,
      enableDnsHostnames: true,
      tags: { Name: name },
      lifecycle: { preventDestroy: true },
    });
    this.vpcId = vpc.id;
    new DefaultSecurityGroup(this, 'DefaultSecurityGroup', {
      vpcId: vpc.id,
      ingress: [],
      egress: [],
      tags: { Name: `${name}-default-unused` },
    });
    new DefaultRouteTable(this, 'DefaultRouteTable', {
      defaultRouteTableId: vpc.defaultRouteTableId,
      route: [],
      tags: { Name: `${name}-default-unused` },
    });
    const gateway = new InternetGateway(this, 'InternetGateway', { vpcId: vpc.id, tags: { Name: name } });

    const plan = subnetPlan(cidr, zones);
    const publicSubnetIds = this.subnets('public', plan.public, { 'kubernetes.io/role/elb': '1' });
    this.privateSubnetIds = this.subnets('private', plan.private, { 'kubernetes.io/role/internal-elb': '1' });
    this.intraSubnetIds = this.subnets('intra', plan.intra, {});

    const publicRoutes = this.routeTable('public', publicSubnetIds);
    new Route(publicRoutes, 'Internet', {
      routeTableId: publicRoutes.id,
      destinationCidrBlock: '0.0.0.0/0',
      gatewayId: gateway.id,
    });
    const natGatewayIds = this.natGateways(publicSubnetIds, gateway);
    const privateRoutes = zones.map((zone) => {
      const table = this.routeTable(`private-${zone}`, { [zone]: this.privateSubnetIds[zone]! });
      const natGatewayId = natGatewayIds[zone] ?? Object.values(natGatewayIds)[0];
      if (natGatewayId) {
        new Route(table, 'Nat', { routeTableId: table.id, destinationCidrBlock: '0.0.0.0/0', natGatewayId });
      }
      return table;
    });
    const intraRoutes = this.routeTable('intra', this.intraSubnetIds);
    const inner = [...privateRoutes, intraRoutes];
    for (const table of inner) {
      for (const [block, target] of Object.entries(props.routes ?? {})) {
        const route = { routeTableId: table.id, destinationCidrBlock: block, ...routeTarget(target) };
        new Route(table, `to-${block.replace(/\W/g, '-')}`, route);
      }
    }
    this.innerRouteTableIds = inner.map((table) => table.id);
  }

  private subnets(tier: string, blocks: ByZone, tags: Readonly<Record<string, string>>): ByZone {
    const group = new Construct(this, tier);
    return Object.fromEntries(
      Object.entries(blocks).map(([zone, cidrBlock]) => {
        const subnet = new Subnet(group, zone, {
          vpcId: this.vpcId,
          availabilityZone: zone,
          cidrBlock,
          mapPublicIpOnLaunch: false,
          tags: { Name: `${this.props.name}-${tier}-${zone}`, ...tags },
        });
        return [zone, subnet.id];
      }),
    );
  }

  private natGateways(publicSubnetIds: ByZone, internetGateway: InternetGateway): ByZone {
    const { name, nat } = this.props;
    const group = new Construct(this, 'nat');
    const subnets = Object.entries(publicSubnetIds);
    const chosen = { none: [], single: subnets.slice(0, 1), perAz: subnets }[nat];
    return Object.fromEntries(
      chosen.map(([zone, subnetId]) => {
        // Without the internet gateway, a NAT gateway starts but reaches nothing.
        const common = { tags: { Name: `${name}-nat-${zone}` }, dependsOn: [internetGateway] };
        const address = new Eip(group, `address-${zone}`, { ...common, domain: 'vpc' });
        const gateway = new NatGateway(group, zone, { ...common, allocationId: address.id, subnetId });
        return [zone, gateway.id];
      }),
    );
  }

  private routeTable(id: string, subnetIds: ByZone): RouteTable {
    const table = new RouteTable(this, `routes-${id}`, {
      vpcId: this.vpcId,
      tags: { Name: `${this.props.name}-${id}` },
    });
    for (const [zone, subnetId] of Object.entries(subnetIds)) {
      new RouteTableAssociation(table, zone, { routeTableId: table.id, subnetId });
    }
    return table;
  }
}

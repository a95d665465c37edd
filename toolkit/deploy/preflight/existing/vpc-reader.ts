import {
  DescribeFlowLogsCommand,
  DescribeVpcAttributeCommand,
  DescribeVpcsCommand,
  EC2Client,
  paginateDescribeRouteTables,
  paginateDescribeSubnets,
  paginateDescribeVpcEndpoints,
  type Route,
  type Subnet,
  type Vpc,
  type VpcEndpoint,
} from '@aws-sdk/client-ec2';
import type { Environment } from '../../../../config/environment';
import { awsAccess, awsRefusal } from '../../../clients/aws';
import type { Target } from '../../../context';

/** Reads the existing VPC of an target.environment. If there is no such VPC, all lists are empty. */
export class VpcReader {
  readonly declared: NonNullable<Environment['existing']['network']>;
  private readonly client: EC2Client;
  private readonly inVpc: { Filters: { Name: string; Values: string[] }[] };

  constructor(target: Target) {
    this.declared = target.environment.existing.network!;
    this.client = new EC2Client(awsAccess(target));
    this.inVpc = { Filters: [{ Name: 'vpc-id', Values: [this.declared.vpcId] }] };
  }

  async vpc(): Promise<Vpc | undefined> {
    return (await this.read(this.client.send(new DescribeVpcsCommand(this.inVpc)))).Vpcs?.[0];
  }

  async hasDns(Attribute: 'enableDnsSupport' | 'enableDnsHostnames'): Promise<boolean> {
    const command = new DescribeVpcAttributeCommand({ VpcId: this.declared.vpcId, Attribute });
    const { EnableDnsSupport, EnableDnsHostnames } = await this.read(this.client.send(command));
    return (Attribute === 'enableDnsSupport' ? EnableDnsSupport : EnableDnsHostnames)?.Value === true;
  }

  async hasFlowLogs(): Promise<boolean> {
    const Values = [this.declared.vpcId, ...Object.values(this.declared.privateSubnets).map(({ id }) => id)];
    const command = new DescribeFlowLogsCommand({ Filter: [{ Name: 'resource-id', Values }] });
    return ((await this.read(this.client.send(command))).FlowLogs ?? []).length > 0;
  }

  async subnets(): Promise<readonly Subnet[]> {
    const pages = await this.all(paginateDescribeSubnets({ client: this.client }, { ...this.inVpc }));
    return pages.flatMap(({ Subnets = [] }) => Subnets);
  }

  async endpoints(): Promise<readonly VpcEndpoint[]> {
    const pages = await this.all(paginateDescribeVpcEndpoints({ client: this.client }, { ...this.inVpc }));
    return pages
      .flatMap(({ VpcEndpoints = [] }) => VpcEndpoints)
      .filter(({ State }) => /^available$/i.test(`${State}`));
  }

  /** Returns a function that gives the active routes of a subnet. One without a route table of its own has the main one. */
  async routes(): Promise<(subnetId: string) => readonly Route[]> {
    const pages = await this.all(paginateDescribeRouteTables({ client: this.client }, { ...this.inVpc }));
    const tables = pages.flatMap(({ RouteTables = [] }) => RouteTables);
    const main = tables.find(({ Associations }) => Associations?.some(({ Main }) => Main));
    return (id) => {
      const own = tables.find(({ Associations }) => Associations?.some(({ SubnetId }) => SubnetId === id));
      return (own ?? main)?.Routes?.filter(({ State }) => State === 'active') ?? [];
    };
  }

  private all<Page>(pages: AsyncIterable<Page>): Promise<readonly Page[]> {
    const collect = async () => {
      const found: Page[] = [];
      for await (const page of pages) found.push(page);
      return found;
    };
    return this.read(collect());
  }

  private read<Answer>(request: Promise<Answer>): Promise<Answer> {
    return request.catch((error: Error) => {
      throw awsRefusal(`Cannot read the VPC ${this.declared.vpcId}`, error);
    });
  }
}

export function leadsToInternetGateway({ GatewayId }: Route): boolean {
  return GatewayId?.startsWith('igw-') === true;
}

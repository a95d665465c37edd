import { DescribeRouteTablesCommand, EC2Client } from '@aws-sdk/client-ec2';
import { type Finding, ok, warning } from '../../../../checks/compliance/finding';
import { isWithin } from '../../../../constructs/network/cidr';
import { nameOf } from '../../../../stacks/names';
import { awsAccess, awsRefusal } from '../../../clients/aws';
import type { Target } from '../../../context';
import type { Check } from '../../../operate/doctor/check';
import { leadsToInternetGateway, VpcReader } from '../existing/vpc-reader';

export const routes: Check = {
  id: 'routes',
  why: "The API server and Vault's load balancer are in the intra subnets. Without a route, their answers do not reach other networks.",
  run: async (context) => {
    const { environment } = context;
    const { cidr, clientCidrs, routes } = environment.network;
    const beyond = (ranges: readonly string[]) =>
      clientCidrs.filter((block) => !ranges.some((range) => isWithin(block, range)));
    if (clientCidrs.length === 0) return ok('no other networks');
    if (environment.existing.network) return inExistingVpc(context);
    const declared = [cidr, ...Object.keys(routes)];
    const table = `${nameOf(environment)}-intra`;
    const missing = beyond(declared).length > 0 ? beyond([...declared, ...(await rangesOf(context, table))]) : [];
    if (missing.length === 0) return ok(clientCidrs.join(', '));
    return warning(
      `${table} has no route to ${missing.join(', ')}`,
      `after the stack ${environment.name}-network is applied, connect the VPC, and set network.routes: { '${missing[0]}': '<ID of the gateway or peering>' }`,
    );
  },
};

async function inExistingVpc(target: Target): Promise<Finding> {
  const { clientCidrs } = target.environment.network;
  const reader = new VpcReader(target);
  const { privateSubnets, intraSubnets = privateSubnets } = reader.declared;
  const routesOf = await reader.routes();
  const problems = Object.values(intraSubnets).flatMap(({ id }) => {
    const ranges = routesOf(id)
      .filter((route) => !route.NatGatewayId && !leadsToInternetGateway(route))
      .flatMap(({ DestinationCidrBlock }) => DestinationCidrBlock ?? []);
    const missing = clientCidrs.filter((block) => !ranges.some((range) => isWithin(block, range)));
    return missing.length > 0 ? `${id} has no route to ${missing.join(', ')}` : [];
  });
  if (problems.length === 0) return ok(clientCidrs.join(', '));
  return warning(problems.join('; '), 'ask the owner of the VPC for these routes');
}

/** Ranges that a route table leads to, if it exists. Someone else can have added routes. */
async function rangesOf(target: Target, table: string): Promise<readonly string[]> {
  const { RouteTables = [] } = await new EC2Client(awsAccess(target))
    .send(new DescribeRouteTablesCommand({ Filters: [{ Name: 'tag:Name', Values: [table] }] }))
    .catch((error: Error) => {
      throw awsRefusal(`Cannot read the route table ${table}`, error);
    });
  return RouteTables.flatMap(({ Routes = [] }) => Routes).flatMap(({ State, DestinationCidrBlock }) =>
    State === 'active' && DestinationCidrBlock ? [DestinationCidrBlock] : [],
  );
}

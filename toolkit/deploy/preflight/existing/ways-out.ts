import type { Route, Subnet, VpcEndpoint } from '@aws-sdk/client-ec2';
import { type Finding, failure, warning } from '../../../../checks/compliance/finding';
import type { Environment } from '../../../../config/environment';
import { vpcCidrsOf } from '../../../../config/subnets';
import { isWithin } from '../../../../constructs/network/cidr';
import { interfaceServices } from '../../../../constructs/network/vpc-endpoints';
import type { SynthesizedStack } from '../../../../synth/synthesized-stack';
import { leadsToInternetGateway } from './vpc-reader';

interface InVpc {
  readonly subnets: readonly Subnet[];
  readonly endpoints: readonly VpcEndpoint[];
  routesOf(subnetId: string): readonly Route[];
}

/** Finds what keeps nodes and Vault in an existing VPC from reaching AWS. */
export function* waysOut(
  environment: Environment,
  stacks: readonly SynthesizedStack[],
  { subnets, endpoints, routesOf }: InVpc,
): Iterable<Finding> {
  const { privateSubnets, endpointCidrs } = environment.existing.network!;
  const serviceOf = ({ ServiceName = '' }: VpcEndpoint) =>
    ServiceName.replace('com.amazonaws.', '').replace(`${environment.region}.`, '');
  // Only these change the address of a service.
  const named = endpoints.filter(
    ({ PrivateDnsEnabled, DnsOptions, VpcEndpointType }) =>
      VpcEndpointType === 'Interface' && PrivateDnsEnabled && !DnsOptions?.PrivateDnsOnlyForInboundResolverEndpoint,
  );
  const usable = [...named, ...endpoints.filter(({ VpcEndpointType }) => VpcEndpointType === 'Gateway')].map(serviceOf);
  // Endpoints in another VPC cannot be seen from here.
  const elsewhere = endpointCidrs.some((block) => !vpcCidrsOf(environment).some((range) => isWithin(block, range)));
  const unless = elsewhere ? warning : failure;

  const closed = Object.values(privateSubnets).flatMap(({ id }) => {
    const route = routesOf(id).find(({ DestinationCidrBlock }) => DestinationCidrBlock === '0.0.0.0/0');
    // An internet gateway serves only machines with a public address.
    return route && !leadsToInternetGateway(route) ? [] : id;
  });
  const missing = [...interfaceServices, 's3'].filter((one) => !usable.includes(one)).join(', ');
  if (closed.length > 0 && missing) {
    yield unless(
      `there is no route from ${closed.join(', ')} to a NAT gateway, and no endpoint for ${missing}`,
      'ask the owner of the VPC for a route to a NAT or transit gateway, or for these endpoints with private DNS',
    );
  }

  if (!stacks.some(({ part }) => part === 'vault-server')) return;
  const ofVault = named.filter((one) => ['kms', 'sts', 's3', 'iam'].includes(serviceOf(one)));
  const ids = ofVault.flatMap(({ SubnetIds = [] }) => SubnetIds);
  const refused = subnets
    .flatMap(({ SubnetId = '', CidrBlock = '' }) => (ids.includes(SubnetId) ? CidrBlock : []))
    .filter((block) => !endpointCidrs.some((range) => isWithin(block, range)));
  if (refused.length > 0) {
    yield failure(
      `Vault's network policy would refuse the endpoints of ${ofVault.map(serviceOf).join(', ')}`,
      `add ${refused.map((block) => `'${block}'`).join(', ')} to existing.network.endpointCidrs`,
    );
  }
  const { outboundCidrs, s3AndIamEndpoints } = environment.vault;
  const needed = [...(endpointCidrs.length > 0 ? ['kms', 'sts'] : []), ...(s3AndIamEndpoints ? ['s3', 'iam'] : [])];
  const absent = needed.filter((service) => !ofVault.map(serviceOf).includes(service));
  if (absent.length > 0 && !outboundCidrs.includes('0.0.0.0/0')) {
    yield unless(
      `the VPC has no interface endpoint for ${absent.join(', ')}, and vault.outboundCidrs limits Vault`,
      'ask the owner of the VPC for these endpoints with private DNS',
    );
  }
}

import { SecurityGroup } from '@cdktf/provider-aws/lib/security-group';
import { VpcEndpoint, type VpcEndpointConfig } from '@cdktf/provider-aws/lib/vpc-endpoint';
import { VpcSecurityGroupIngressRule } from '@cdktf/provider-aws/lib/vpc-security-group-ingress-rule';
import { Construct } from 'constructs';
import { z } from 'zod';
import { policyJson } from '../aws/policy';
import { accountId, list, namePrefix, region, resourceId, subnetId, vpcCidr, vpcId } from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';

export interface VpcEndpointsProps {
  /** First part of the names of the endpoints and their security group. */
  readonly name: string;
  /** ID of the AWS account. The endpoint of KMS accepts only its principals and keys. */
  readonly accountId: string;
  /** AWS region, for example `eu-central-1`. */
  readonly region: string;
  /** ID of the VPC. */
  readonly vpcId: string;
  /** Range of the VPC. All its addresses can use the endpoints. */
  readonly vpcCidr: string;
  /**
   * Subnets of the interface endpoints, one in each zone. AWS bills each endpoint by the hour in each zone. Without subnets, there is only
   * the gateway endpoint of S3, which is free, and all other services are reached through a NAT gateway.
   */
  readonly subnetIds: readonly string[];
  /**
   * Whether the subnets reach the internet. If not, the API of EKS gets an endpoint too. That endpoint hides the public addresses at which workloads
   * verify the tokens of a cluster (aws/containers-roadmap#2038).
   */
  readonly internetAccess: boolean;
  /** Whether S3 and IAM have interface endpoints too, for pods that may connect to private addresses only. @default false */
  readonly privateS3AndIam?: boolean;
  /** Route tables that get a route to the gateway endpoint of S3. */
  readonly routeTableIds: readonly string[];
}

const schema = z.strictObject({
  name: namePrefix,
  accountId,
  region,
  vpcId,
  vpcCidr,
  subnetIds: list(subnetId),
  internetAccess: z.boolean(),
  privateS3AndIam: z.boolean().exactOptional(),
  routeTableIds: list(resourceId('rtb', 'a route table'), 1),
} satisfies PropSchemas<VpcEndpointsProps>);

/**
 * Services that nodes, pods and Vault call. Vault's seal needs `kms`, IRSA needs `sts`, and Pod Identity needs `eks-auth`. The init
 * ceremony needs `secretsmanager`, and Session Manager `ssm` and `ssmmessages`. EKS needs the others in a VPC without internet access.
 *
 * @see https://docs.aws.amazon.com/eks/latest/userguide/private-clusters.html
 */
export const interfaceServices = [
  'autoscaling',
  'ec2',
  'ecr.api',
  'ecr.dkr',
  'eks',
  'eks-auth',
  'elasticloadbalancing',
  'kms',
  'logs',
  'secretsmanager',
  'ssm',
  'ssmmessages',
  'sts',
] as const;

const iamRegion = 'us-east-1';

/**
 * VPC endpoints of AWS services, so that no secret and no unseal request crosses the internet.
 *
 * @example
 * new VpcEndpoints(scope, 'endpoints', {
 *   name: 'prod',
 *   accountId,
 *   region,
 *   vpcId: network.vpcId,
 *   vpcCidr: '10.0.0.0/16',
 *   subnetIds: Object.values(network.privateSubnetIds),
 *   routeTableIds: network.innerRouteTableIds,
 *   internetAccess: true,
 * });
 */
export class VpcEndpoints extends Construct {
  constructor(scope: Construct, id: string, props: VpcEndpointsProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { name, region, vpcId } = props;
    if (props.subnetIds.length > 0) this.addInterfaces(props);
    new VpcEndpoint(this, 's3', {
      vpcId,
      serviceName: `com.amazonaws.${region}.s3`,
      vpcEndpointType: 'Gateway',
      routeTableIds: [...props.routeTableIds],
      tags: { Name: `${name}-s3` },
    });
  }

  private addInterfaces(props: VpcEndpointsProps): void {
    const { name, region, vpcId } = props;
    const securityGroup = new SecurityGroup(this, 'SecurityGroup', {
      name: `${name}-vpc-endpoints`,
      description: 'Interface endpoints: HTTPS from inside the VPC, nothing out',
      vpcId,
      tags: { Name: `${name}-vpc-endpoints` },
    });
    new VpcSecurityGroupIngressRule(this, 'Https', {
      securityGroupId: securityGroup.id,
      description: 'HTTPS from inside the VPC',
      ipProtocol: 'tcp',
      fromPort: 443,
      toPort: 443,
      cidrIpv4: props.vpcCidr,
    });
    const add = (id: string, service: string, settings: Partial<VpcEndpointConfig> = {}) =>
      new VpcEndpoint(this, id, {
        vpcId,
        serviceName: `com.amazonaws.${region}.${service}`,
        vpcEndpointType: 'Interface',
        privateDnsEnabled: true,
        subnetIds: [...props.subnetIds],
        securityGroupIds: [securityGroup.id],
        tags: { Name: `${name}-${id}` },
        ...settings,
      });
    for (const service of interfaceServices) {
      if (service === 'eks' && props.internetAccess) continue;
      add(service, service, service === 'kms' ? { policy: kmsEndpointPolicy(props.accountId) } : {});
    }
    if (!props.privateS3AndIam) return;
    // By default, clients in the VPC would still get the public addresses of the gateway endpoint.
    add('s3-interface', 's3', { dnsOptions: { privateDnsOnlyForInboundResolverEndpoint: false } });
    // IAM runs in one region. Others reach it through PrivateLink across regions.
    add('iam', 'iam', { serviceName: 'com.amazonaws.iam', ...(region !== iamRegion && { serviceRegion: iamRegion }) });
  }
}

/**
 * Allows principals of this account to use keys of this account. Nobody in the VPC can encrypt with a foreign key, or use foreign
 * credentials. The policy does not name keys, because the network is created before them. Identity policies and key policies decide
 * what each principal can do: CI runners in the VPC create keys through this endpoint.
 *
 * @see https://docs.aws.amazon.com/service-authorization/latest/reference/list_awskeymanagementservice.html
 */
function kmsEndpointPolicy(accountId: string): string {
  const ours = { 'aws:PrincipalAccount': accountId };
  const allow = { Effect: 'Allow', Principal: { AWS: '*' }, Resource: '*' };
  return policyJson(
    {
      ...allow,
      Sid: 'KeysOfThisAccount',
      Action: 'kms:*',
      Condition: { StringEquals: { ...ours, 'aws:ResourceAccount': accountId } },
    },
    // These requests do not name a key, so they have no resource account. Neither has the tagging of a key that is being created.
    {
      ...allow,
      Sid: 'NoKeyYet',
      Action: ['kms:CreateKey', 'kms:ListAliases', 'kms:ListKeys', 'kms:TagResource'],
      Condition: { StringEquals: ours },
    },
  );
}

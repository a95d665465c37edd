import { EksAccessEntry } from '@cdktf/provider-aws/lib/eks-access-entry';
import { EksAccessPolicyAssociation } from '@cdktf/provider-aws/lib/eks-access-policy-association';
import { EksCluster } from '@cdktf/provider-aws/lib/eks-cluster';
import { IamOpenidConnectProvider } from '@cdktf/provider-aws/lib/iam-openid-connect-provider';
import { IamRole } from '@cdktf/provider-aws/lib/iam-role';
import { IamRolePolicy } from '@cdktf/provider-aws/lib/iam-role-policy';
import { IamRolePolicyAttachment } from '@cdktf/provider-aws/lib/iam-role-policy-attachment';
import { VpcSecurityGroupIngressRule } from '@cdktf/provider-aws/lib/vpc-security-group-ingress-rule';
import { Fn, type ITerraformDependable, Token } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { addCustomerKey } from '../aws/customer-key';
import { addLogGroup } from '../aws/log-group';
import { policyJson } from '../aws/policy';
import { shown } from '../explain';
import {
  accountId,
  availabilityZone,
  list,
  literal,
  logRetentionDays,
  namePrefix,
  privateCidr,
  publicAccessCidr,
  region,
  roleArn,
  subnetId,
  text,
  vpcCidr,
} from '../formats';
import { overlap } from '../network/cidr';
import { checkProps, newId, type PropSchemas } from '../props';
import type { OidcProvider } from './workload-identity';

export interface ClusterProps {
  /** Name of the cluster, and first part of the names of its role, keys and log group. */
  readonly name: string;
  /** ID of the AWS account. */
  readonly accountId: string;
  /** AWS region, for example `eu-central-1`. */
  readonly region: string;
  /** Minor version, for example `1.35`. */
  readonly kubernetesVersion: string;
  /** Subnets for the control plane's network interfaces, by zone name. At least two zones. */
  readonly subnetIds: Readonly<Record<string, string>>;
  /** Range of the VPC. All its addresses can reach the API server. */
  readonly vpcCidr: string;
  /** Private ranges outside the VPC that can reach the API server too, such as those of peered networks. @default - none */
  readonly clientCidrs?: readonly string[];
  /** Private range for the addresses of Kubernetes Services, /12 to /24, outside the VPC. It can never change. */
  readonly serviceCidr: string;
  /** Public ranges that can reach the API server over the internet. @default - none: the API server has no public endpoint */
  readonly publicAccessCidrs?: readonly string[];
  /** IAM roles that administer the cluster, at least one. The role that creates the cluster has no access unless you name it. */
  readonly adminRoleArns: readonly string[];
  /** Number of days that control-plane logs are kept. CloudWatch Logs offers certain numbers only, such as 365. */
  readonly logRetentionDays: number;
}

const schema = z
  .strictObject({
    name: namePrefix,
    accountId,
    region,
    kubernetesVersion: text(
      /^1\.\d\d$/,
      'a Kubernetes version that EKS offers. Write major and minor only, as in 1.35.',
    ),
    subnetIds: z.record(availabilityZone, subnetId).refine((subnets) => new Set(Object.values(subnets)).size > 1, {
      error: 'EKS needs subnets in at least two zones.',
    }),
    vpcCidr,
    clientCidrs: list(literal(privateCidr(8, 32, '10.200.0.0/16'))).exactOptional(),
    serviceCidr: privateCidr(12, 24, '172.20.0.0/16'),
    publicAccessCidrs: list(publicAccessCidr).exactOptional(),
    adminRoleArns: list(
      literal(roleArn).refine((arn) => !arn.includes(':role/aws-service-role/'), {
        error: ({ input }) => `${shown(input)} is a service-linked role, which EKS refuses. Name another role.`,
      }),
      1,
    ).refine((arns) => new Set(arns.map(nameOfRole)).size === arns.length, {
      error: 'Two of these roles have the same name. Name roles with different names.',
    }),
    logRetentionDays,
  } satisfies PropSchemas<ClusterProps>)
  .superRefine(({ region, subnetIds, vpcCidr, serviceCidr }, { addIssue }) => {
    const refuse = (prop: string, message: string) => addIssue({ code: 'custom', path: [prop], message });
    const foreign = Object.keys(subnetIds).find((zone) => !Token.isUnresolved(region) && zone.slice(0, -1) !== region);
    if (foreign) refuse('subnetIds', `${foreign} is not a zone of ${region}. Use zones such as ${region}a.`);
    if ([vpcCidr, serviceCidr].some(Token.isUnresolved) || !overlap(vpcCidr, serviceCidr)) return;
    refuse('serviceCidr', `${serviceCidr} overlaps the VPC, which has ${vpcCidr}. Use a range outside it.`);
  });

/**
 * An EKS control plane with a private endpoint. Its Kubernetes Secrets and its logs are encrypted by keys of their own. All five types
 * of logs are on.
 *
 * @example
 * new Cluster(scope, 'tools', {
 *   name: 'tools',
 *   accountId,
 *   region,
 *   kubernetesVersion: '1.35',
 *   subnetIds: network.intraSubnetIds,
 *   vpcCidr: '10.0.0.0/16',
 *   serviceCidr: '172.20.0.0/16',
 *   adminRoleArns: ['arn:aws:iam::111122223333:role/cluster-admin'],
 *   logRetentionDays: 365,
 * });
 */
export class Cluster extends Construct {
  readonly name: string;
  readonly kubernetesVersion: string;
  /** The Terraform resource, with the endpoint and the CA. */
  readonly resource: EksCluster;
  /** The cluster's OpenID Connect provider in IAM, for roles of pods (IRSA). */
  readonly oidcProvider: OidcProvider;

  constructor(scope: Construct, id: string, props: ClusterProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { name, accountId, region, kubernetesVersion, publicAccessCidrs = [] } = props;
    this.name = name;
    this.kubernetesVersion = kubernetesVersion;
    // Created before the cluster. Otherwise EKS creates this group itself, without a key and without a retention period.
    const logs = addLogGroup(this, {
      accountId,
      region,
      name: `/aws/eks/${name}/cluster`,
      keyAlias: `${name}-control-plane-logs`,
      retentionDays: props.logRetentionDays,
    });
    const secretsKeyArn = addCustomerKey(new Construct(this, 'secrets-key'), {
      accountId,
      alias: `${name}-secrets`,
      description: `Encrypts the Kubernetes Secrets of ${name}`,
    });
    const { role, permissions } = this.role(secretsKeyArn);

    this.resource = new EksCluster(this, 'Resource', {
      name,
      version: kubernetesVersion,
      roleArn: role.arn,
      vpcConfig: {
        subnetIds: Object.values(props.subnetIds),
        endpointPrivateAccess: true,
        endpointPublicAccess: publicAccessCidrs.length > 0,
        ...(publicAccessCidrs.length > 0 && { publicAccessCidrs: [...publicAccessCidrs] }),
      },
      kubernetesNetworkConfig: { serviceIpv4Cidr: props.serviceCidr },
      encryptionConfig: { resources: ['secrets'], provider: { keyArn: secretsKeyArn } },
      enabledClusterLogTypes: ['api', 'audit', 'authenticator', 'controllerManager', 'scheduler'],
      accessConfig: { authenticationMode: 'API', bootstrapClusterCreatorAdminPermissions: false },
      bootstrapSelfManagedAddons: false,
      upgradePolicy: { supportType: 'STANDARD' },
      zonalShiftConfig: { enabled: true },
      dependsOn: [logs, ...permissions],
      lifecycle: {
        preventDestroy: true,
        // EKS returns neither flag for an imported cluster, and a difference would replace it (terraform-provider-aws#35824, #39058).
        ignoreChanges: [
          'access_config[0].bootstrap_cluster_creator_admin_permissions',
          'bootstrap_self_managed_addons',
        ],
      },
    });
    this.openApiServer(this, 'ApiServer', props.vpcCidr, 'HTTPS from inside the VPC to the API server');
    const clients = new Construct(this, 'clients');
    for (const block of props.clientCidrs ?? []) {
      this.openApiServer(clients, block.replace('/', '-'), block, 'HTTPS from a connected network to the API server');
    }
    const issuer = this.resource.identity.get(0).oidc.get(0).issuer;
    const provider = new IamOpenidConnectProvider(this, 'Oidc', { url: issuer, clientIdList: ['sts.amazonaws.com'] });
    this.oidcProvider = { arn: provider.arn, issuer: Fn.trimprefix(issuer, 'https://') };

    const admins = new Construct(this, 'admins');
    for (const roleArn of props.adminRoleArns) this.admin(new Construct(admins, nameOfRole(roleArn)), roleArn);
  }

  /** Whether `version` has the minor version of the cluster. */
  hasMinorOf(version: string): boolean {
    const known = ![this.kubernetesVersion, version].some(Token.isUnresolved);
    return !known || version.startsWith(`${this.kubernetesVersion}.`);
  }

  private openApiServer(scope: Construct, id: string, cidrIpv4: string, description: string): void {
    new VpcSecurityGroupIngressRule(scope, id, {
      securityGroupId: this.resource.vpcConfig.clusterSecurityGroupId,
      description,
      ipProtocol: 'tcp',
      fromPort: 443,
      toPort: 443,
      cidrIpv4,
    });
  }

  private admin(scope: Construct, roleArn: string): void {
    const clusterName = this.resource.name;
    const entry = new EksAccessEntry(scope, 'Resource', { clusterName, principalArn: roleArn });
    new EksAccessPolicyAssociation(scope, 'Policy', {
      clusterName,
      principalArn: entry.principalArn,
      policyArn: 'arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy',
      accessScope: { type: 'cluster' },
    });
  }

  private role(secretsKeyArn: string): { role: IamRole; permissions: ITerraformDependable[] } {
    const role = new IamRole(this, 'Role', {
      name: `${this.name}-control-plane`,
      assumeRolePolicy: policyJson({
        Effect: 'Allow',
        Principal: { Service: 'eks.amazonaws.com' },
        Action: 'sts:AssumeRole',
      }),
    });
    const operate = new IamRolePolicyAttachment(this, 'Operate', {
      role: role.name,
      policyArn: 'arn:aws:iam::aws:policy/AmazonEKSClusterPolicy',
    });
    const encrypt = new IamRolePolicy(this, 'EncryptSecrets', {
      name: 'encrypt-secrets',
      role: role.name,
      policy: policyJson({
        Effect: 'Allow',
        Action: ['kms:Encrypt', 'kms:Decrypt', 'kms:DescribeKey', 'kms:ListGrants'],
        Resource: secretsKeyArn,
      }),
    });
    return { role, permissions: [operate, encrypt] };
  }
}

function nameOfRole(arn: string): string {
  return arn.split('/').at(-1)!;
}

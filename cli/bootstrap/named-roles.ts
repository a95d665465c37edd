import {
  AttachRolePolicyCommand,
  CreateRoleCommand,
  CreateServiceLinkedRoleCommand,
  GetRoleCommand,
  IAMClient,
  PutRolePolicyCommand,
} from '@aws-sdk/client-iam';
import type { Environment } from '../../config/environment';
import { policyJson } from '../../constructs/aws/policy';
import { awsAccess, awsRefusal } from '../clients/aws';

/** An IAM role that the environment names, and that people assume. */
interface NamedRole {
  readonly arn: string;
  /** Roles that can assume it. @default - everyone whose own policies allow it, except CI and the roles that CI creates */
  readonly assumedBy?: readonly string[] | undefined;
  readonly managedPolicyArn?: string;
  /** Actions that it may do on everything. */
  readonly actions?: readonly string[];
}

/** EC2 Auto Scaling creates nodes with this role. The key policy of their volumes names it, and KMS refuses a policy with a missing role. */
const autoScaling = 'aws-service-role/autoscaling.amazonaws.com/AWSServiceRoleForAutoScaling';

/**
 * Roles that an environment names, and that no stack creates. Policies of keys and secrets name them, and Vault looks them up.
 *
 * Roles for recovery shares have no permissions of their own: the policies of the secrets have them.
 */
function namedRoles({ account, cluster, logins, recovery, seal }: Environment): readonly NamedRole[] {
  const breakGlass = [...new Set([seal.breakGlassRoleArn ?? [], logins.roleArns['break-glass'] ?? []].flat())];
  const roles: readonly NamedRole[] = [
    { arn: `arn:aws:iam::${account}:role/${autoScaling}` },
    ...breakGlass.map((arn) => ({ arn, managedPolicyArn: 'arn:aws:iam::aws:policy/AdministratorAccess' })),
    ...cluster.adminRoleArns.map((arn) => ({ arn, actions: ['eks:DescribeCluster', 'eks:ListClusters'] })),
    ...(recovery ? [{ arn: recovery.ceremonyRoleArn, assumedBy: breakGlass }] : []),
    ...Object.values(recovery?.holders ?? {}).map(({ readerRoleArn }) => ({ arn: readerRoleArn })),
    ...Object.values(logins.roleArns).flatMap((arns) => arns.map((arn) => ({ arn }))),
  ];
  const isFirst = ({ arn }: NamedRole, index: number) => roles.findIndex((role) => role.arn === arn) === index;
  return roles.filter((role, index) => isFirst(role, index) && !/:role\/(strongroom-|aws-reserved\/)/.test(role.arn));
}

/** Creates the roles that an environment names, if the account has none of that name. It never changes a role. */
export class NamedRoles {
  private readonly iam: IAMClient;

  constructor(private readonly environment: Environment) {
    this.iam = new IAMClient(awsAccess(environment));
  }

  /** Those that do not exist yet. */
  async missing(): Promise<readonly NamedRole[]> {
    const roles = namedRoles(this.environment);
    const exist = await Promise.all(roles.map(({ arn }) => this.exists(arn)));
    return roles.filter((_, index) => !exist[index]);
  }

  async exists(arn: string): Promise<boolean> {
    const RoleName = arn.split('/').at(-1);
    return this.iam.send(new GetRoleCommand({ RoleName })).then(
      () => true,
      (error: Error) => {
        if (error.name === 'NoSuchEntityException') return false;
        throw awsRefusal(`Cannot look up the role ${RoleName}`, error);
      },
    );
  }

  async create(role: NamedRole): Promise<void> {
    await this.send(role).catch((error: Error) => {
      throw awsRefusal(`Cannot create the role ${role.arn}`, error);
    });
  }

  private async send({ arn, assumedBy, managedPolicyArn, actions }: NamedRole): Promise<void> {
    const { account, tags } = this.environment;
    const [, Path, RoleName] = /:role(\/(?:.+\/)?)([^/]+)$/.exec(arn)!;
    if (arn.endsWith(autoScaling)) {
      await this.iam.send(new CreateServiceLinkedRoleCommand({ AWSServiceName: 'autoscaling.amazonaws.com' }));
      return;
    }
    const roles = `arn:aws:iam::${account}:role`;
    const trust = {
      Effect: 'Allow',
      Principal: { AWS: `arn:aws:iam::${account}:root` },
      Action: 'sts:AssumeRole',
      Condition: assumedBy
        ? { ArnEquals: { 'aws:PrincipalArn': assumedBy } }
        : { ArnNotLike: { 'aws:PrincipalArn': `${roles}/strongroom-*` } },
    };
    await this.iam.send(
      new CreateRoleCommand({
        Path,
        RoleName,
        AssumeRolePolicyDocument: policyJson(trust),
        // Creating a cluster, or upgrading its nodes, takes longer than one hour.
        MaxSessionDuration: 4 * 3600,
        Tags: Object.entries(tags).map(([Key, Value]) => ({ Key, Value })),
      }),
    );
    if (managedPolicyArn) await this.iam.send(new AttachRolePolicyCommand({ RoleName, PolicyArn: managedPolicyArn }));
    if (actions) {
      const PolicyDocument = policyJson({ Effect: 'Allow', Action: actions, Resource: '*' });
      await this.iam.send(new PutRolePolicyCommand({ RoleName, PolicyName: 'strongroom', PolicyDocument }));
    }
  }
}

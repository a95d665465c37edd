import {
  AttachRolePolicyCommand,
  CreateRoleCommand,
  CreateServiceLinkedRoleCommand,
  GetRoleCommand,
  IAMClient,
  PutRolePolicyCommand,
} from '@aws-sdk/client-iam';
import type { Environment } from '../../../config/environment';
import { policyJson } from '../../../constructs/aws/policy';
import { UserError } from '../../../constructs/user-error';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { awsAccess, awsRefusal } from '../../clients/aws';
import type { Target } from '../../context';

/** An IAM role that the environment names, and that people assume. */
interface NamedRole {
  readonly arn: string;
  /** Roles that can assume it. @default - everyone whose own policies allow it, except CI and the roles that CI creates */
  readonly assumedBy?: readonly string[] | undefined;
  readonly managedPolicyArn?: string;
  /** Actions that it may do on everything. */
  readonly actions?: readonly string[];
}

/** A role that cannot be created, because IAM compares names without their path and case. */
interface TakenName {
  readonly wanted: string;
  /** ARN of the role that has the name. */
  readonly existing: string;
}

export const renameRoles =
  'use the existing ARN if it is the role that you mean. Otherwise, choose another name: see roles of the environment or the organization, and logins.roleArns';

const serviceLinkedRoles = [
  // The key policy of the nodes' volumes names it, and KMS refuses a policy with a missing role.
  'autoscaling.amazonaws.com/AWSServiceRoleForAutoScaling',
  // Without it, the first load balancer of an account needs more permissions than the controller has.
  'elasticloadbalancing.amazonaws.com/AWSServiceRoleForElasticLoadBalancing',
];

/**
 * Roles that an environment names, and that no stack creates. Policies of keys and secrets name them, and Vault looks them up.
 *
 * Roles for recovery shares have no permissions of their own: the policies of the secrets have them.
 */
function namedRoles({ account, cluster, logins, recovery, seal }: Environment): readonly NamedRole[] {
  const breakGlass = [...new Set([seal.breakGlassRoleArn ?? [], logins.roleArns['break-glass'] ?? []].flat())];
  const roles: readonly NamedRole[] = [
    ...serviceLinkedRoles.map((role) => ({ arn: `arn:aws:iam::${account}:role/aws-service-role/${role}` })),
    ...breakGlass.map((arn) => ({ arn, managedPolicyArn: 'arn:aws:iam::aws:policy/AdministratorAccess' })),
    ...cluster.adminRoleArns.map((arn) => ({ arn, actions: ['eks:DescribeCluster', 'eks:ListClusters'] })),
    ...(recovery ? [{ arn: recovery.ceremonyRoleArn, assumedBy: breakGlass }] : []),
    ...Object.values(recovery?.holders ?? {}).map(({ readerRoleArn }) => ({ arn: readerRoleArn })),
    ...Object.values(logins.roleArns).flatMap((arns) => arns.map((arn) => ({ arn }))),
  ];
  const isFirst = ({ arn }: NamedRole, index: number) => roles.findIndex((role) => role.arn === arn) === index;
  return roles.filter((role, index) => isFirst(role, index) && !/:role\/(strongroom-|aws-reserved\/)/.test(role.arn));
}

/** ARNs of the roles that stacks create, if their names are known before the apply. */
function rolesIn({ account }: Environment, stacks: readonly SynthesizedStack[]): readonly string[] {
  return stacks
    .flatMap((stack) => stack.resources('aws_iam_role'))
    .flatMap(({ config: { name, path = '/' } }) => (name ? [`arn:aws:iam::${account}:role${path}${name}`] : []))
    .filter((arn) => !arn.includes('${'));
}

export function takenText({ wanted, existing }: TakenName): string {
  return `${wanted} cannot exist beside ${existing}`;
}

/** Creates the roles that an environment names, if the account has none of that name. It never changes a role. */
export class NamedRoles {
  private readonly environment: Environment;
  private readonly iam: IAMClient;
  private readonly found = new Map<string, Promise<string | undefined>>();

  constructor(target: Target) {
    this.environment = target.environment;
    this.iam = new IAMClient(awsAccess(target));
  }

  /** Those that do not exist yet. @throws UserError if other roles have their names, or those of the roles in `stacks`. */
  async missing(stacks: readonly SynthesizedStack[] = []): Promise<readonly NamedRole[]> {
    const taken = await this.taken(stacks);
    if (taken.length > 0) {
      throw new UserError(`Nothing was changed.\n${taken.map(takenText).join('.\n')}.\nFor each, ${renameRoles}.`);
    }
    const roles = namedRoles(this.environment);
    const found = await Promise.all(roles.map(({ arn }) => this.withNameOf(arn)));
    return roles.filter((_, index) => !found[index]);
  }

  /** Roles of the environment and of `stacks` whose names the account uses at another path, or in another case. */
  async taken(stacks: readonly SynthesizedStack[]): Promise<readonly TakenName[]> {
    const arns = [...namedRoles(this.environment).map(({ arn }) => arn), ...rolesIn(this.environment, stacks)];
    const all = await Promise.all(
      arns.map(async (wanted) => ({ wanted, existing: (await this.withNameOf(wanted)) ?? wanted })),
    );
    return all.filter(({ wanted, existing }) => wanted !== existing);
  }

  /** Returns the ARN of the role that has the name in `arn`. Its path and case can differ. */
  withNameOf(arn: string): Promise<string | undefined> {
    const RoleName = arn.split('/').at(-1)!;
    const found =
      this.found.get(RoleName) ??
      this.iam.send(new GetRoleCommand({ RoleName })).then(
        ({ Role }) => Role?.Arn ?? arn,
        (error: Error) => {
          if (error.name === 'NoSuchEntityException') return undefined;
          throw awsRefusal(`Cannot look up the role ${RoleName}`, error);
        },
      );
    this.found.set(RoleName, found);
    return found;
  }

  async create(role: NamedRole): Promise<void> {
    await this.send(role).catch((error: Error) => {
      throw awsRefusal(`Cannot create the role ${role.arn}`, error);
    });
  }

  private async send({ arn, assumedBy, managedPolicyArn, actions }: NamedRole): Promise<void> {
    const { account, tags } = this.environment;
    const [, Path, RoleName] = /:role(\/(?:.+\/)?)([^/]+)$/.exec(arn)!;
    const [, AWSServiceName] = /^\/aws-service-role\/(.+)\/$/.exec(Path!) ?? [];
    if (AWSServiceName) {
      await this.iam.send(new CreateServiceLinkedRoleCommand({ AWSServiceName }));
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

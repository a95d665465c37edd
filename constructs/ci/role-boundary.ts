import { IamPolicy } from '@cdktf/provider-aws/lib/iam-policy';
import { Construct } from 'constructs';
import { z } from 'zod';
import { type PolicyStatement, policyJson } from '../aws/policy';
import { list, roleName, roleNames, text } from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';
import { UserError } from '../user-error';
import { changeInfrastructure, checkRegions, type Place, placeProps } from './apply-permissions';
import { readSettings } from './plan-permissions';
import { runWorkloads } from './workload-permissions';

export interface RoleBoundaryProps extends Place {
  /** Name of the managed policy that is the boundary. */
  readonly policyName: string;
  /** Names of roles that no role behind the boundary can change. */
  readonly ciRoles: readonly string[];
  /** Aliases of keys, without `alias/`. `*` matches any text. */
  readonly keyAliases: {
    /** Keys that roles behind the boundary can use, if a policy allows it. They can use no others, except those that AWS manages. */
    readonly usable: readonly string[];
    /** Those among them for which they can change the policy and create grants. */
    readonly changeable: readonly string[];
  };
  /** Names of the roles for which Vault issues credentials. `*` matches any text. Empty for none. */
  readonly assumableRoles: readonly string[];
}

const keyAlias = text(
  /^(?!alias\/)[\w/*-]{1,250}$/,
  'a KMS alias. Use letters, digits, / _ - or *, without alias/ in front.',
);

const schema = z
  .strictObject({
    ...placeProps,
    policyName: text(/^[\w+=,.@-]{1,128}$/, 'the name of a policy. Use 1 to 128 letters, digits or + = , . @ - _.'),
    ciRoles: list(roleName, 1),
    keyAliases: z.strictObject({ usable: list(keyAlias, 1), changeable: list(keyAlias, 1) }),
    assumableRoles: list(roleNames),
  } satisfies PropSchemas<RoleBoundaryProps>)
  .superRefine(checkRegions);

/** The limit of IAM for a managed policy. */
const LONGEST_POLICY = 6144;

/**
 * The permissions boundary of CI's apply role, and of every role that CI creates. Without the second, CI could create a role with more
 * permissions than its own. The boundary grants nothing itself. No policy of a role behind it can allow what it denies.
 *
 * @see https://docs.aws.amazon.com/IAM/latest/UserGuide/access_policies_boundaries.html
 */
export class RoleBoundary extends Construct {
  readonly arn: string;

  constructor(scope: Construct, id: string, props: RoleBoundaryProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const statements = boundary(props, boundaryArn(props));
    const named = policyJson(...statements);
    // The IDs of denials only help to read errors. Long names need their room.
    const policy =
      named.length > LONGEST_POLICY ? policyJson(...statements.map((one) => ({ ...one, Sid: undefined }))) : named;
    if (policy.length > LONGEST_POLICY) {
      throw new UserError(
        `${this.node.path}: assumableRoles: The policy has ${policy.length} characters, and IAM allows ${LONGEST_POLICY}. ` +
          'Combine names, for example shop-* for shop-orders-* and shop-stock-*.',
      );
    }
    this.arn = new IamPolicy(this, 'Resource', {
      name: props.policyName,
      description: 'The most that the apply role of CI and the roles it makes may ever do',
      policy,
      lifecycle: { preventDestroy: true },
    }).arn;
  }
}

/** The ARN of a boundary before it exists, so that the boundary can protect itself, and other stacks can refer to it. */
export function boundaryArn({ accountId, policyName }: Pick<RoleBoundaryProps, 'accountId' | 'policyName'>): string {
  return `arn:aws:iam::${accountId}:policy/${policyName}`;
}

function boundary(props: RoleBoundaryProps, self: string): readonly object[] {
  const { accountId, name, ciRoles, keyAliases } = props;
  const deny = (Sid: string, statement: object) => ({ Effect: 'Deny', Sid, Resource: '*', ...statement });
  // True for a key if one of its aliases is none of these. A new key has no alias yet.
  const otherThan = (aliases: readonly string[]) => ({
    'ForAnyValue:StringNotLike': { 'kms:ResourceAliases': aliases.map((alias) => `alias/${alias}`) },
  });
  return [
    ...shortened([readSettings, ...changeInfrastructure(props), ...runWorkloads(props, props.assumableRoles)]),
    deny('NeverForCi', {
      Action: [
        ...['kms:ScheduleKeyDeletion', 'kms:DisableKey*', 'eks:DeleteCluster', 'ec2:DeleteVpc', 'logs:DeleteLog*'],
        ...['s3:DeleteBucket', 's3:DeleteObjectVersion', 'iam:DeleteRolePermissionsBoundary'],
        ...['Delete*', 'RemoveRegions*', '*Value', 'Update*'].map((action) => `secretsmanager:${action}`),
      ],
    }),
    deny('KeysOfOthersStay', { Action: 'kms:*', Condition: otherThan([...keyAliases.usable, 'aws/*']) }),
    deny('KeysKeepTheirPolicy', {
      Action: ['kms:PutKeyPolicy', 'kms:CreateGrant', 'kms:*eAlias'],
      Condition: otherThan(keyAliases.changeable),
    }),
    // Something that is being created has no tags yet. Session Manager does not look at tags.
    deny('MachinesOfOthersStay', {
      NotAction: ['ec2:CreateLaunchTemplate', 'ec2:RunInstances', 'ssm:*'],
      Resource: ['instance', 'launch-template'].map((type) => `arn:aws:ec2:*:*:${type}/*`),
      Condition: {
        StringNotLike: { 'aws:ResourceTag/Name': `${name}-*` },
        Null: { 'ec2:CreateAction': 'true' },
      },
    }),
    deny('RolesAreBehindThisBoundary', {
      Action: [
        ...['CreateRole', 'PutRolePermissionsBoundary', 'AttachRolePolicy', 'PutRolePolicy'],
        'UpdateAssumeRolePolicy',
      ].map((action) => `iam:${action}`),
      Condition: { StringNotEquals: { 'iam:PermissionsBoundary': self } },
    }),
    deny('BoundaryAndCiStay', {
      NotAction: ['iam:Get*', 'iam:List*'],
      Resource: [self, ...ciRoles.map((role) => `arn:aws:iam::${accountId}:role/${role}`)],
    }),
  ];
}

/**
 * Merges statements, because IAM limits the length of the policy. Two statements are merged if they are about the same resources of each
 * service, or about different services: an action applies to resources of its own service only. The IDs are dropped, because AWS shows only
 * those of denials.
 */
function shortened(statements: readonly PolicyStatement[]): readonly object[] {
  const groups: { readonly actions: Set<string>; readonly resources: Map<string, string> }[] = [];
  const others: object[] = [];
  for (const { Sid: _, ...allowed } of statements) {
    if (allowed.Condition) {
      others.push(allowed);
      continue;
    }
    const own = byService([allowed.Resource].flat());
    let group = groups.find(
      ({ resources }) =>
        resources.has('*') === own.has('*') &&
        [...own].every(([service, those]) => (resources.get(service) ?? those) === those),
    );
    if (!group) {
      group = { actions: new Set(), resources: new Map() };
      groups.push(group);
    }
    // Both `TagResource` and `UntagResource` are `*agResource`.
    for (const action of [allowed.Action].flat()) group.actions.add(action.replace(/:(Unt|T)ag(\w+)$/, ':*ag$2'));
    for (const [service, those] of own) group.resources.set(service, those);
  }
  const together = groups.map(({ actions, resources }) => ({
    ...{
      Effect: 'Allow',
      Action: [...actions],
      Resource: [...resources.values()].flatMap((those) => those.split(' ')),
    },
  }));
  return [...others, ...together];
}

/** The resources of each service, separated by blanks. */
function byService(resources: readonly string[]): ReadonlyMap<string, string> {
  const services = new Map<string, string>();
  for (const resource of resources) {
    const service = resource.split(':')[2] ?? '*';
    services.set(service, [...(services.get(service)?.split(' ') ?? []), resource].join(' '));
  }
  return services;
}

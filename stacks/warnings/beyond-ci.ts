import { TerraformResource, Token } from 'cdktf';
import type { IConstruct } from 'constructs';
import type { Environment } from '../../config/environment';
import { listsAction } from '../../constructs/aws/internal/actions';
import { matches, type PolicyStatement } from '../../constructs/aws/policy';
import { changeInfrastructure, type Place } from '../../constructs/ci/apply-permissions';
import { placeOf } from '../place';
import type { Warning } from './warning';

/**
 * The action that creates a resource, by its type without `aws_`. The first match counts. It lists the types that CI's services name in
 * another way than `<service>_<thing>`, which needs `<service>:Create<Thing>`.
 */
const actions: readonly (readonly [type: RegExp, action: string])[] = [
  [/^launch_template$/, 'ec2:CreateLaunchTemplate'],
  [/^vpc_security_group_ingress_rule$/, 'ec2:AuthorizeSecurityGroupIngress'],
  [
    /^(ec2|ebs|vpc(?!lattice)|vpn|default|network_(acl|interface)|route(?!53)|security_group|subnet|eip|ami)/,
    'ec2:Create*',
  ],
  [
    /^(\w*(internet|nat|customer)_gateway|main_route|flow_log|instance$|key_pair|placement_group|volume_)/,
    'ec2:Create*',
  ],
  [/^route53_zone_association$/, 'route53:AssociateVPCWithHostedZone'],
  [/^kms_replica_key$/, 'kms:ReplicateKey'],
  [/^kms_key_policy$/, 'kms:PutKeyPolicy'],
  [/^secretsmanager_secret_policy$/, 'secretsmanager:PutResourcePolicy'],
  [/^cloudwatch_log_group$/, 'logs:CreateLogGroup'],
  [/^cloudwatch_log_metric_filter$/, 'logs:PutMetricFilter'],
  [/^cloudwatch_metric_alarm$/, 'cloudwatch:PutMetricAlarm'],
  [/^sns_topic_subscription$/, 'sns:Subscribe'],
  [/^s3_(bucket_)?object$/, 's3:PutObject'],
  [/^s3_bucket_/, 's3:PutBucket*'],
  [/^iam_role_policy_attachment/, 'iam:AttachRolePolicy'],
  [/^iam_role_polic/, 'iam:PutRolePolicy'],
];

/** Resources that CI can create only under some names: the input with the name, and the ARN up to that name. */
const named: Readonly<Record<string, (place: Place) => readonly [input: string, arn: string]>> = {
  cloudwatch_log_group: ({ region, accountId }) => ['name', `arn:aws:logs:${region}:${accountId}:log-group:`],
  cloudwatch_metric_alarm: ({ region, accountId }) => ['alarmName', `arn:aws:cloudwatch:${region}:${accountId}:alarm:`],
  iam_role: ({ accountId }) => ['name', `arn:aws:iam::${accountId}:role/`],
  s3_bucket: () => ['bucket', 'arn:aws:s3:::'],
  secretsmanager_secret: ({ accountId }) => ['name', `arn:aws:secretsmanager:*:${accountId}:secret:`],
  sns_topic: ({ region, accountId }) => ['name', `arn:aws:sns:${region}:${accountId}:`],
};

/** Finds resources of AWS that the apply role of CI may not create. It reads the statements from which that role gets its policy. */
export function* beyondCi(
  environment: Environment,
  constructs: readonly IConstruct[],
  added: readonly PolicyStatement[],
): Iterable<Warning> {
  const place = placeOf(environment);
  const statements = [...changeInfrastructure(place), ...added];
  for (const resource of constructs.filter((one) => one instanceof TerraformResource)) {
    const [provider, service, ...thing] = resource.terraformResourceType.split('_');
    // A provider that assumes a role has the permissions of that role.
    if (provider !== 'aws' || (resource.provider && Reflect.get(resource.provider, 'assumeRoleInput'))) continue;
    const type = [service, ...thing].join('_');
    const action = actions.find(([types]) => types.test(type))?.[1] ?? `${service}:Create${thing.join('')}`;
    const allowed = statements.filter(({ Action }) => listsAction(Action, action)).flatMap(({ Resource }) => Resource);
    // The name of a type does not always tell its action, so any added action of its service counts.
    const isAdded = added.some(({ Action }) =>
      [Action].flat().some((one) => one.startsWith(`${action.split(':')[0]}:`)),
    );
    if (allowed.length === 0 && isAdded) continue;
    if (allowed.length === 0) {
      yield [
        resource,
        `The roles of CI have no permission to create an aws_${type}, so their apply would fail. Add the permission with allow in extend.`,
      ];
    } else if (named[type]) {
      const [input, start] = named[type](place);
      const name = nameFrom(resource, input);
      if (allowed.some((pattern) => matches(pattern, start + name)) || Token.isUnresolved(name)) continue;
      yield [
        resource,
        `The roles of CI cannot create an aws_${type} named '${name}', so their apply would fail. Use a name like ${allowed[0]!.slice(start.length)}.`,
      ];
    }
  }
}

/** Returns the name in the ARN. Terraform completes a prefix, and makes up a name that is not given. */
function nameFrom(resource: TerraformResource, input: string): string {
  const given = (field: string): string | undefined => Reflect.get(resource, `${field}Input`);
  return (given('path') ?? '/').replace(/^\//, '') + (given(input) ?? `${given(`${input}Prefix`) ?? 'terraform-'}…`);
}

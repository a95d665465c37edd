import { AwsSecretBackendRole } from '@cdktf/provider-vault/lib/aws-secret-backend-role';
import type { ITerraformDependable } from 'cdktf';
import type { Construct } from 'constructs';
import { z } from 'zod';
import { shown } from '../../explain';
import { roleArn, tagKey, tagValue } from '../../formats';
import { checkProps, type PropSchemas } from '../../props';
import { checkLifetime, Duration } from '../duration';
import { durationBetween, listOf } from '../formats';
import { type AwsStatement, awsPolicy, awsStatements } from './aws-policy';
import { CredentialsRole } from './credentials-role';

export interface AwsAssumedRoleProps {
  /**
   * IAM roles that clients may get a session of. With more than one, the client names one.
   *
   * Each must trust Vault's own role for `sts:AssumeRole`, and for `sts:TagSession` if there are session tags. The permissions boundary
   * of Vault's role limits it to roles of its own account that have the path `/vault/strongroom-<environment>/`, or begin with the name of
   * a tenant. In a tenant's stack, a session cannot use the platform's data or assume another role.
   */
  readonly roleArns: readonly string[];
  /** Session policy. A session may do what both this policy and the IAM role allow. @default - all that the IAM role allows */
  readonly policy?: readonly AwsStatement[];
  /** Tags of every session, for conditions on `aws:PrincipalTag`. @default - none */
  readonly sessionTags?: Readonly<Record<string, string>>;
  /** Lifetime, unless the client asks for another: 15 minutes to 1 hour. */
  readonly ttl: Duration;
  /** Longest lifetime that a client may ask for. AWS allows 1 hour at most. @default - `ttl` */
  readonly maxTtl?: Duration;
}

/** Vault has a role itself. AWS limits the session of a role that a role assumes to an hour, whatever `MaxSessionDuration` is. */
const sessionTtl = durationBetween(Duration.minutes(15), Duration.hours(1));

const schema = z.strictObject({
  roleArns: listOf(
    roleArn.refine((arn) => !arn.includes(':role/aws-'), {
      error: ({ input }) => `'${input}' belongs to an AWS service, and Vault cannot assume it. Use a role of your own.`,
    }),
  ),
  policy: awsStatements.exactOptional(),
  sessionTags: z
    .record(tagKey, tagValue)
    .refine((tags) => Object.keys(tags).length <= 50, 'AWS allows 50 tags for a session. Remove some.')
    .refine((tags) => new Set(Object.keys(tags).map((key) => key.toLowerCase())).size === Object.keys(tags).length, {
      error: ({ input }) => `${shown(input)} has a key twice, because AWS ignores upper and lower case. Remove one.`,
    })
    .exactOptional(),
  ttl: sessionTtl,
  maxTtl: sessionTtl.exactOptional(),
} satisfies PropSchemas<AwsAssumedRoleProps>);

/** What a role needs from its `AwsEngine`. */
interface EngineOfRole extends Construct {
  readonly path: string;
  readonly maxTtl: Duration;
  readonly mount: ITerraformDependable;
}

/**
 * Sessions of IAM roles. They expire, and can be neither renewed nor revoked, so keep them short. Create one with {@link AwsEngine.assumedRole}.
 *
 * @see https://docs.aws.amazon.com/STS/latest/APIReference/API_AssumeRole.html
 * @example
 * const aws = new AwsEngine(scope, 'aws', { path: 'shop/aws', region: 'eu-central-1' });
 * const roleArns = ['arn:aws:iam::111122223333:role/vault/strongroom-prod/shop-reports'];
 * aws.assumedRole('reports', { roleArns, ttl: Duration.hours(1) }).grantCredentials(principal);
 */
export class AwsAssumedRole extends CredentialsRole {
  constructor(engine: EngineOfRole, name: string, props: AwsAssumedRoleProps) {
    super(engine, name, `${engine.path}/creds/${name}`);
    checkProps(this, schema, props);
    checkLifetime(this, props, [`the maximum of '${engine.path}/'`, engine.maxTtl]);
    const { roleArns, policy, sessionTags, ttl, maxTtl = ttl } = props;
    new AwsSecretBackendRole(this, 'Resource', {
      backend: engine.path,
      name,
      credentialType: 'assumed_role',
      roleArns: [...roleArns],
      ...(policy && { policyDocument: awsPolicy(policy) }),
      ...(sessionTags && { sessionTags: { ...sessionTags } }),
      defaultStsTtl: ttl.toSeconds(),
      maxStsTtl: maxTtl.toSeconds(),
      dependsOn: [engine.mount],
    });
  }
}

import { S3BucketLifecycleConfiguration } from '@cdktf/provider-aws/lib/s3-bucket-lifecycle-configuration';
import { Construct } from 'constructs';
import { z } from 'zod';
import { unguarded } from '../aws/policy';
import { addPrivateBucket, attachAfter, type Denial } from '../aws/private-bucket';
import { accountId, bucketName, kmsAlias, roleArn, roleNames, text } from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';

export interface StateBucketProps {
  /** ID of the AWS account. */
  readonly accountId: string;
  /** Name of the bucket. It is unique in all of AWS. */
  readonly name: string;
  /** Alias of the key that encrypts the states, without `alias/`. */
  readonly keyAlias: string;
  /** The only role that can delete states and their versions, and disable or delete the key. @default - no role can */
  readonly breakGlassRoleArn?: string;
  /** Limits for CI, which apply whatever the policies of its roles allow. @default - none */
  readonly ci?: {
    /** Pattern for the names of the roles that CI has or creates, such as `shop-*`. They cannot change how the bucket is protected. */
    readonly roles: string;
    /** Object key of a state that they can only read. An administrator applies it, with more permissions than theirs. */
    readonly readOnlyState: string;
  };
}

const stateKey = text(
  /^[^\s*?/][^\s*?]*$/,
  'the object key of a state. Write it as prod/prod-bootstrap/terraform.tfstate.',
);

const schema = z.strictObject({
  accountId,
  name: bucketName,
  keyAlias: kmsAlias,
  breakGlassRoleArn: roleArn.exactOptional(),
  ci: z.strictObject({ roles: roleNames, readOnlyState: stateKey }).exactOptional(),
} satisfies PropSchemas<StateBucketProps>);

/**
 * An S3 bucket for Terraform states. Overwritten and deleted states stay there as old versions for a year. Only the break-glass role can
 * delete them earlier.
 *
 * @example
 * new StateBucket(scope, 'states', { accountId, name: 'acme-terraform-states', keyAlias: 'terraform-states' });
 */
export class StateBucket extends Construct {
  /** ARN of the key that encrypts the states. */
  readonly keyArn: string;

  constructor(scope: Construct, id: string, props: StateBucketProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { accountId, breakGlassRoleArn, ci } = props;
    const guards = ci ? { ciRoles: ci.roles } : {};
    const unlessBreakGlass = breakGlassRoleArn && {
      Condition: { ArnNotEquals: { 'aws:PrincipalArn': breakGlassRoleArn } },
    };
    const { keyArn, target, versioning, policy } = addPrivateBucket(this, {
      ...props,
      // An administrator applies this bucket.
      guards,
      denials: (arn) => [
        ...deletions(arn).map((denial) => ({ ...denial, ...unlessBreakGlass })),
        ...(ci ? [writes(`${arn}/${ci.readOnlyState}`), reports(arn)] : []).map((denial) => ({
          ...denial,
          Condition: unguarded({ accountId, ...guards })!,
        })),
      ],
    });
    this.keyArn = keyArn;
    const lifecycle = new S3BucketLifecycleConfiguration(this, 'Lifecycle', {
      ...target,
      rule: [
        {
          id: 'old-versions',
          status: 'Enabled',
          filter: [{}],
          noncurrentVersionExpiration: [{ noncurrentDays: 365 }],
          abortIncompleteMultipartUpload: [{ daysAfterInitiation: 7 }],
        },
      ],
      dependsOn: [versioning],
    });
    attachAfter(policy, lifecycle);
  }
}

/** Lock files are not protected, because Terraform deletes them after every run. */
function deletions(arn: string): readonly Denial[] {
  return [
    {
      Sid: 'BucketAndVersionsStay',
      Action: ['s3:DeleteBucket', 's3:DeleteObjectVersion'],
      Resource: [arn, `${arn}/*`],
    },
    { Sid: 'StatesStay', Action: 's3:DeleteObject', Resource: `${arn}/*.tfstate` },
  ];
}

/** These settings decide who learns of requests to the bucket. */
function reports(arn: string): Denial {
  return { Sid: 'ReportsStay', Action: ['s3:PutBucketLogging', 's3:PutBucketNotification'], Resource: arn };
}

/** Replication writes objects too. The lock file of the state has the same name, with an extension. */
function writes(state: string): Denial {
  return {
    Sid: 'AdministratorsWriteThisState',
    Action: ['s3:PutObject*', 's3:DeleteObject*', 's3:Replicate*'],
    Resource: `${state}*`,
  };
}

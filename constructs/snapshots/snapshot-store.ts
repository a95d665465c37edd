import { IamRole } from '@cdktf/provider-aws/lib/iam-role';
import { IamRolePolicy } from '@cdktf/provider-aws/lib/iam-role-policy';
import { AwsProvider } from '@cdktf/provider-aws/lib/provider';
import { S3BucketReplicationConfigurationA } from '@cdktf/provider-aws/lib/s3-bucket-replication-configuration';
import { Token } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { policyJson } from '../aws/policy';
import { attachAfter, type PrivateBucket } from '../aws/private-bucket';
import { accountId, bucketName, roleArn, roleName, roleNames, whole } from '../formats';
import { checkProps, instanceOf, newId, type PropSchemas } from '../props';
import { addLockedBucket } from './locked-bucket';
import type { SnapshotStoreProps } from './snapshot-store-props';

export type { SnapshotStoreProps } from './snapshot-store-props';

const schema = z
  .strictObject({
    accountId,
    name: bucketName,
    retentionDays: whole(1, 3650, 'days'),
    weeklyRetentionDays: whole(1, 3650, 'days').exactOptional(),
    lock: z.enum(['GOVERNANCE', 'COMPLIANCE']),
    breakGlassRoleArn: roleArn.exactOptional(),
    ciRoles: roleNames.exactOptional(),
    copy: z
      .strictObject({ name: bucketName, provider: instanceOf(AwsProvider, 'an AwsProvider'), roleName })
      .exactOptional(),
  } satisfies PropSchemas<SnapshotStoreProps>)
  .superRefine(({ name, copy, retentionDays, weeklyRetentionDays }, { addIssue }) => {
    if (copy?.name === name) {
      addIssue({ code: 'custom', path: ['copy', 'name'], message: `'${name}' is the first bucket. Name another one.` });
    }
    if (weeklyRetentionDays === undefined || [retentionDays, weeklyRetentionDays].some(Token.isUnresolved)) return;
    if (weeklyRetentionDays > retentionDays) return;
    addIssue({
      code: 'custom',
      path: ['weeklyRetentionDays'],
      message: `${weeklyRetentionDays} days is not longer than retentionDays (${retentionDays}). Use more days, or leave it out.`,
    });
  });

/**
 * Buckets for snapshots of Vault, and for other backups. Each object is locked against deletion, and a second region can have copies.
 *
 * @example
 * new SnapshotStore(scope, 'snapshots', { accountId, name: 'acme-vault-snapshots', retentionDays: 30, lock: 'GOVERNANCE' });
 */
export class SnapshotStore extends Construct {
  /** ARN of the bucket. */
  readonly bucketArn: string;
  /** ARN of the key that encrypts the bucket. */
  readonly keyArn: string;

  constructor(scope: Construct, id: string, props: SnapshotStoreProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { copy, ...common } = props;
    const bucket = addLockedBucket(new Construct(this, 'Bucket'), common);
    this.bucketArn = bucket.resource.arn;
    this.keyArn = bucket.keyArn;
    if (!copy) return;

    const { name, provider } = copy;
    const target = addLockedBucket(new Construct(this, 'Copy'), { ...common, name, provider });
    // The trust policy has no condition on the source bucket. AWS does not document that S3 sends one, and copies that fail for it would
    // fail silently. Only a principal with `iam:PassRole` can use this role for a bucket.
    // https://docs.aws.amazon.com/AmazonS3/latest/userguide/setting-repl-config-perm-overview.html#setting-repl-config-same-acctowner
    const role = new IamRole(this, 'ReplicationRole', {
      name: copy.roleName,
      assumeRolePolicy: policyJson({
        Effect: 'Allow',
        Principal: { Service: 's3.amazonaws.com' },
        Action: 'sts:AssumeRole',
      }),
    });
    const policy = new IamRolePolicy(this, 'ReplicationPolicy', {
      name: copy.roleName,
      role: role.name,
      policy: policyJson(...copies(bucket, target)),
    });
    const replication = new S3BucketReplicationConfigurationA(this, 'Replication', {
      bucket: bucket.resource.id,
      role: role.arn,
      rule: [
        {
          id: 'everything',
          status: 'Enabled',
          filter: {},
          deleteMarkerReplication: { status: 'Disabled' },
          sourceSelectionCriteria: { sseKmsEncryptedObjects: { status: 'Enabled' } },
          destination: {
            bucket: target.resource.arn,
            encryptionConfiguration: { replicaKmsKeyId: target.keyArn },
          },
        },
      ],
      dependsOn: [bucket.versioning, target.versioning, policy],
    });
    attachAfter(bucket.policy, replication);
  }
}

/** @see https://docs.aws.amazon.com/AmazonS3/latest/userguide/replication-config-for-kms-objects.html */
function copies(source: PrivateBucket, target: PrivateBucket) {
  const allow = (Action: readonly string[], Resource: string) => ({ Effect: 'Allow', Action, Resource });
  return [
    allow(['s3:GetReplicationConfiguration', 's3:ListBucket'], source.resource.arn),
    allow(
      [
        's3:GetObjectVersionForReplication',
        's3:GetObjectVersionAcl',
        's3:GetObjectVersionTagging',
        's3:GetObjectRetention',
        's3:GetObjectLegalHold',
      ],
      `${source.resource.arn}/*`,
    ),
    allow(['s3:ReplicateObject', 's3:ReplicateTags'], `${target.resource.arn}/*`),
    allow(['kms:Decrypt'], source.keyArn),
    // S3 decrypts the Bucket Key of the copy to verify it.
    allow(['kms:Encrypt', 'kms:Decrypt', 'kms:GenerateDataKey'], target.keyArn),
  ];
}

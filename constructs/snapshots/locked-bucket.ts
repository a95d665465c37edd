import type { AwsProvider } from '@cdktf/provider-aws/lib/provider';
import { S3BucketLifecycleConfiguration } from '@cdktf/provider-aws/lib/s3-bucket-lifecycle-configuration';
import { S3BucketObjectLockConfigurationA } from '@cdktf/provider-aws/lib/s3-bucket-object-lock-configuration';
import type { Construct } from 'constructs';
import { addPrivateBucket, attachAfter, type Denial, type PrivateBucket } from '../aws/private-bucket';
import type { SnapshotStoreProps } from './snapshot-store-props';

interface LockedBucket extends Omit<SnapshotStoreProps, 'copy'> {
  /** Provider of another region. @default - the stack's own */
  readonly provider?: AwsProvider;
}

/**
 * Adds a bucket to `scope` in which nobody can delete or overwrite an object before S3 deletes it. Not even an attacker who controls the
 * account can.
 *
 * @see https://docs.aws.amazon.com/AmazonS3/latest/userguide/object-lock.html
 */
export function addLockedBucket(scope: Construct, options: LockedBucket): PrivateBucket {
  const bucket = addPrivateBucket(scope, { ...options, guards: options, denials, objectLockEnabled: true });
  const common = { ...bucket.target, dependsOn: [bucket.versioning] };
  const lock = new S3BucketObjectLockConfigurationA(scope, 'Lock', {
    ...common,
    rule: { defaultRetention: { mode: options.lock, days: options.retentionDays } },
  });
  const lifecycle = new S3BucketLifecycleConfiguration(scope, 'Lifecycle', {
    ...common,
    rule: lifecycleRules(options),
  });
  attachAfter(bucket.policy, lock, lifecycle);
  return bucket;
}

/**
 * S3 deletes an object in two steps: it adds a delete marker, and later deletes the version below it. Rules can select objects with a tag,
 * but not objects without one. Daily objects therefore carry a tag too, and the longer retention applies to everything else.
 */
function lifecycleRules({ retentionDays, weeklyRetentionDays }: LockedBucket) {
  const ending = {
    status: 'Enabled',
    noncurrentVersionExpiration: [{ noncurrentDays: 1 }],
    abortIncompleteMultipartUpload: [{ daysAfterInitiation: 1 }],
  };
  const last = { ...ending, id: 'end', filter: [{}], expiration: [{ days: weeklyRetentionDays ?? retentionDays }] };
  if (!weeklyRetentionDays) return [last];
  const daily = [{ key: 'kept', value: 'daily' }];
  return [{ id: 'daily', status: 'Enabled', filter: [{ tag: daily }], expiration: [{ days: retentionDays }] }, last];
}

/** These do not stop lifecycle rules, to which bucket policies do not apply. */
function denials(arn: string, keyArn: string): readonly Denial[] {
  const unlessNamed = (header: string, value: string) => ({
    Condition: { StringNotEquals: { [header]: value }, Null: { [header]: 'false' } },
  });
  const put = { Action: 's3:PutObject', Resource: `${arn}/*` };
  return [
    { ...put, Sid: 'NoOtherKey', ...unlessNamed('s3:x-amz-server-side-encryption-aws-kms-key-id', keyArn) },
    { ...put, Sid: 'NoOtherEncryption', ...unlessNamed('s3:x-amz-server-side-encryption', 'aws:kms') },
    {
      Sid: 'NobodyRemoves',
      Action: ['s3:DeleteObject', 's3:DeleteObjectVersion', 's3:ReplicateDelete', 's3:BypassGovernanceRetention'],
      Resource: `${arn}/*`,
    },
  ];
}

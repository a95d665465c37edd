import type { AwsProvider } from '@cdktf/provider-aws/lib/provider';

export interface SnapshotStoreProps {
  /** ID of the AWS account. */
  readonly accountId: string;
  /** Name of the bucket. It is unique in all of AWS. */
  readonly name: string;
  /** Number of days during which nobody can delete or overwrite a snapshot, 1 to 3650. S3 deletes it afterwards. */
  readonly retentionDays: number;
  /**
   * Number of days after which S3 deletes the objects without the tag `kept=daily`, such as the snapshots of Sundays. It is more than
   * `retentionDays`, and does not extend the lock.
   *
   * @default - as for all other objects
   */
  readonly weeklyRetentionDays?: number;
  /**
   * Mode of the lock. Nobody can remove a `COMPLIANCE` lock, not even the account's root user. A role that can change the bucket policy can get past
   * a `GOVERNANCE` lock.
   */
  readonly lock: 'GOVERNANCE' | 'COMPLIANCE';
  /**
   * The only role that can disable or delete the keys of the buckets, and change the settings that protect the snapshots.
   *
   * @default - no role can delete the keys, and every role except `ciRoles` can change the settings
   */
  readonly breakGlassRoleArn?: string;
  /** Pattern for the names of the roles that CI has or creates, for example `shop-*`. @default - none */
  readonly ciRoles?: string;
  /** A bucket in another region to which S3 copies every snapshot. @default - none */
  readonly copy?: {
    /** Name of that bucket. */
    readonly name: string;
    /** AWS provider for its region. */
    readonly provider: AwsProvider;
    /** Name of the IAM role that S3 uses to copy. */
    readonly roleName: string;
  };
}

import type { AwsProvider } from '@cdktf/provider-aws/lib/provider';

export interface SnapshotStoreProps {
  readonly accountId: string;
  /** Name of the bucket. It is unique in all of AWS. */
  readonly name: string;
  /** Number of days during which nobody can delete or overwrite a snapshot. S3 deletes it afterwards. */
  readonly retentionDays: number;
  /** Number of days after which S3 deletes snapshots with the tag `kept=weekly`. @default - the same as for all others */
  readonly weeklyRetentionDays?: number;
  /** Mode of the lock. Nobody can remove a `COMPLIANCE` lock, not even the account's root user. */
  readonly lock: 'GOVERNANCE' | 'COMPLIANCE';
  /**
   * The only role that can disable or delete the keys of the buckets, and change the settings that protect the snapshots.
   *
   * @default - no role can delete the keys, and every role except `ciRoles` can change the settings
   */
  readonly breakGlassRoleArn?: string;
  /** Names of the roles that CI has or creates, for example `shop-*`. @default - none */
  readonly ciRoles?: string;
  /** A bucket in another region to which S3 copies every snapshot. @default - none */
  readonly copy?: {
    readonly name: string;
    readonly provider: AwsProvider;
    /** Name of the IAM role that S3 uses to copy. */
    readonly roleName: string;
  };
}

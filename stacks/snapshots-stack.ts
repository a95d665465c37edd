import { Construct } from 'constructs';
import type { Environment } from '../config/environment';
import { addLockedBucket } from '../constructs/snapshots/locked-bucket';
import { SnapshotStore } from '../constructs/snapshots/snapshot-store';
import { awsProvider } from './aws-provider';
import { EnvironmentStack } from './environment-stack';
import { auditBucket, backupBucket, ciRoles, nameOf, snapshotBucket } from './names';

/**
 * The locked buckets of Vault's snapshots and audit logs, and of the backups of cluster objects. They have their own state, because they must
 * outlive Vault, its cluster and its network.
 */
export class SnapshotsStack extends EnvironmentStack {
  readonly bucketArn: string;
  readonly keyArn: string;
  /** Key that encrypts the bucket of audit logs. */
  readonly auditKeyArn: string;
  /** Key that encrypts the bucket of the backups. Undefined if the environment has none. */
  readonly backupKeyArn?: string;

  constructor(scope: Construct, environment: Environment) {
    super(scope, environment, 'snapshots');
    awsProvider(this, environment);
    const { account: accountId, backup, production, snapshots } = environment;
    const { retentionDays, weeklyRetentionDays } = snapshots;
    const { recoveryRegion, breakGlassRoleArn } = environment.seal;
    const common = {
      accountId,
      ciRoles,
      ...(breakGlassRoleArn && { breakGlassRoleArn }),
      lock: production ? 'COMPLIANCE' : 'GOVERNANCE',
    } as const;
    const provider = recoveryRegion && awsProvider(this, environment, recoveryRegion);
    const store = new SnapshotStore(this, 'store', {
      ...common,
      name: snapshotBucket(environment),
      retentionDays,
      ...(weeklyRetentionDays && { weeklyRetentionDays }),
      ...(provider && {
        copy: {
          name: snapshotBucket(environment, recoveryRegion),
          provider,
          roleName: `${nameOf(environment)}-snapshot-copies`,
        },
      }),
    });
    this.bucketArn = store.bucketArn;
    this.keyArn = store.keyArn;
    this.auditKeyArn = addLockedBucket(new Construct(this, 'audit-logs'), {
      ...common,
      name: auditBucket(environment),
      // Outside production, a lock of a year would only delay the end of the environment.
      retentionDays: production ? environment.logRetentionDays : retentionDays,
    }).keyArn;
    if (!backup) return;
    this.backupKeyArn = new SnapshotStore(this, 'backups', {
      ...common,
      name: backupBucket(environment),
      retentionDays: backup.retentionDays,
      ...(provider && {
        copy: {
          name: backupBucket(environment, recoveryRegion),
          provider,
          roleName: `${nameOf(environment)}-backup-copies`,
        },
      }),
    }).keyArn;
  }
}

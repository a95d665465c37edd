import { type Finding, failure, ok, warning } from '../../../../checks/compliance/finding';
import type { Environment } from '../../../../config/environment';
import { longestInterval } from '../../../../constructs/cron';
import { SnapshotStore } from '../../snapshot/store';
import type { Check, CheckContext } from '../check';

export const snapshotAge: Check = {
  id: 'snapshot',
  why: 'If the cluster fails, all changes since the last snapshot are lost.',
  run: (context) =>
    ageIn(
      context,
      context.environment,
      'see kubectl -n vault get jobs, and the log of the last vault-snapshot job. To take one now: ' +
        'kubectl -n vault create job snapshot-now --from=cronjob/vault-snapshot',
    ),
};

export const snapshotCopyAge: Check = {
  id: 'snapshot-copy',
  why: 'If the region fails, all changes since the last copied snapshot are lost. S3 does not report a failed copy.',
  run: async (context) => {
    const { environment } = context;
    const { recoveryRegion } = environment.seal;
    if (!recoveryRegion) return ok('not configured');
    const { bucket } = SnapshotStore.of(context);
    return ageIn(
      context,
      { ...environment, region: recoveryRegion },
      `if the check snapshot is ok: aws s3api head-object --bucket ${bucket} --key <newest snapshot>; the ReplicationStatus ` +
        'FAILED means that the replication role has no permission',
    );
  },
};

/** @param reader Environment in the region of the snapshots. */
async function ageIn({ environment, identity, now }: CheckContext, reader: Environment, fix: string): Promise<Finding> {
  const [newest] = await SnapshotStore.of({ environment: reader, identity }, environment).list();
  if (!newest) return failure('there is no snapshot', fix);
  const { schedule } = environment.snapshots;
  const hours = (now.getTime() - newest.takenAt.getTime()) / 3_600_000;
  // Saving and copying can take an hour.
  const limit = longestInterval(schedule) + 1;
  const found = `${newest.name} is ${Math.floor(hours)} hours old`;
  if (hours > 2 * limit) return failure(`${found}: several snapshots are missing (schedule: ${schedule})`, fix);
  return hours > limit ? warning(`${found}: the last snapshot is missing (schedule: ${schedule})`, fix) : ok(found);
}

import { paginateListObjectsV2 } from '@aws-sdk/client-s3';
import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { auditBucket } from '../../../../stacks/names';
import { awsRefusal } from '../../../clients/aws';
import { bucketClient } from '../../../clients/bucket';
import type { Target } from '../../../context';
import type { Check } from '../check';

const DAY = 24 * 3_600_000;

export const auditLogs: Check = {
  id: 'audit-logs',
  why: 'An attacker on a Vault node can delete audit logs that are not in their locked bucket yet.',
  run: async (context) => {
    const { now } = context;
    // The newest log is in yesterday's folder until some minutes after midnight.
    const uploads = [...(await uploadsOf(context, now)), ...(await uploadsOf(context, new Date(+now - DAY)))];
    const fix =
      'see the log of the leader: kubectl -n vault logs -l vault-active=true -c audit-upload, and -c audit-rotation';
    if (uploads.length === 0)
      return failure('no upload since yesterday', `a new Vault needs seven minutes. Otherwise, ${fix}`);
    const minutes = Math.floor((+now - Math.max(...uploads)) / 60_000);
    const found = `the last upload was ${minutes} minutes ago`;
    // The leader uploads its log every five minutes, even if it is empty (constructs/vault-server/sidecars.ts).
    if (minutes <= 15) return ok(found);
    return (minutes <= 60 ? warning : failure)(found, fix);
  },
};

/** Times of the uploads of a day (UTC), in milliseconds. */
async function uploadsOf(target: Target, day: Date): Promise<readonly number[]> {
  const { environment } = target;
  const Bucket = auditBucket(environment);
  const Prefix = `${environment.name}/${day.toISOString().slice(0, 10).replaceAll('-', '')}/`;
  const found: number[] = [];
  try {
    const client = bucketClient(target);
    for await (const { Contents = [] } of paginateListObjectsV2({ client }, { Bucket, Prefix })) {
      found.push(...Contents.map(({ LastModified }) => Number(LastModified)));
    }
  } catch (error) {
    throw awsRefusal(`Cannot read the bucket ${Bucket}`, error as Error);
  }
  return found;
}

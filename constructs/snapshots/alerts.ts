import { longestInterval } from '../cron';
import type { Alert } from '../monitoring/alert';
import { snapshotJobName } from './snapshot-job';

/** Problems of Vault's snapshots. */
export function snapshotAlerts({ namespace, schedule }: { readonly namespace: string; readonly schedule: string }) {
  const job = `{namespace="${namespace}",cronjob="${snapshotJobName}"}`;
  // Saving and uploading can take an hour, and the job can start an hour late.
  const hours = longestInterval(schedule) + 2;
  return [
    {
      name: 'VaultSnapshotOld',
      severity: 'critical',
      // A job that never succeeded has no last success.
      query: `time() - (kube_cronjob_status_last_successful_time${job} or kube_cronjob_created${job}) > ${hours} * 3600`,
      for: '5m',
      problem: 'The last snapshot of Vault is {{ $value | humanizeDuration }} old.',
      fix: 'Follow the runbook [Snapshots are missing](runbooks/snapshots.md).',
    },
  ] satisfies readonly Alert[];
}

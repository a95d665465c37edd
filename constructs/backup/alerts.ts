import type { Alert } from '../monitoring/alert';
import { dailyBackup } from './velero';

/** Problems of the backups of cluster objects. @param namespace Namespace of Velero. */
export function backupAlerts(namespace: string) {
  const daily = `{namespace="${namespace}",schedule="${dailyBackup}"}`;
  const fix = 'Follow [When a backup fails](operation/backup.md#when-a-backup-fails).';
  return [
    {
      name: 'BackupOld',
      severity: 'critical',
      // Velero exports no time before the first backup.
      query:
        `time() - (velero_backup_last_successful_timestamp${daily} ` +
        `or on (namespace) process_start_time_seconds{namespace="${namespace}"}) > 26 * 3600`,
      for: '15m',
      problem: 'The last complete backup of cluster objects is {{ $value | humanizeDuration }} old.',
      fix,
    },
    {
      name: 'BackupFailed',
      severity: 'warning',
      // Velero sets velero_backup_last_status back to success every minute.
      query: ['failure', 'partial_failure', 'validation_failure']
        .map((kind) => `increase(velero_backup_${kind}_total${daily}[2h]) > 0`)
        .join(' or '),
      problem: 'Velero could not save all objects of the cluster.',
      fix,
    },
  ] satisfies readonly Alert[];
}

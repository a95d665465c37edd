import { backupAlerts } from '../../../constructs/backup/alerts';
import { checkAlerts, testWithPrometheus } from '../monitoring/promtool';

const daily = '{namespace="velero",schedule="daily"}';
const last = `velero_backup_last_successful_timestamp${daily}`;
const started = 'process_start_time_seconds{namespace="velero"}';
const failures = `velero_backup_failure_total${daily}`;
const HOUR = 3600;

testWithPrometheus('an old backup, a first one that never succeeds, and a failed one raise their alerts', async () => {
  const healthy = { [last]: '0x60', [started]: '0x60', [failures]: '0x60' };
  await checkAlerts(backupAlerts('velero'), healthy, [
    { alert: 'BackupOld', minute: 25, changes: { [last]: `0x9 ${-26 * HOUR}x50` } },
    { alert: 'BackupOld', minute: 25, changes: { [last]: '_x60', [started]: `0x9 ${-26 * HOUR}x50` } },
    { alert: 'BackupFailed', minute: 10, changes: { [failures]: '0x9 1x50' } },
  ]);
});

import { snapshotAlerts } from '../../../constructs/snapshots/alerts';
import { checkAlerts, testWithPrometheus } from '../monitoring/promtool';

const job = '{namespace="vault",cronjob="vault-snapshot"}';
const HOUR = 3600;

testWithPrometheus('an old snapshot raises an alert, also if there never was one', async () => {
  const [daily, hourly] = ['0 1 * * *', '0 * * * *'].map((schedule) =>
    snapshotAlerts({ namespace: 'vault', schedule }),
  );
  const [success, created] = [`kube_cronjob_status_last_successful_time${job}`, `kube_cronjob_created${job}`];
  // Time begins with the test.
  const taken = (hoursAgo: number) => `${-hoursAgo * HOUR}x60`;
  const changes = { [success]: taken(26) };
  await checkAlerts(daily!, { [success]: taken(25), [created]: taken(99) }, [
    { alert: 'VaultSnapshotOld', minute: 6, changes },
    { alert: 'VaultSnapshotOld', minute: 6, changes: { [success]: '_x60', [created]: taken(26) } },
  ]);
  await checkAlerts(hourly!, { [success]: taken(2) }, [{ alert: 'VaultSnapshotOld', minute: 5, changes }]);
});

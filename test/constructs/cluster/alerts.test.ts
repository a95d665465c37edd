import { clusterAlerts } from '../../../constructs/cluster/alerts';
import { monitoringAlerts } from '../../../constructs/monitoring/alerts';
import { checkAlerts, testWithPrometheus } from '../monitoring/promtool';

const healthy = {
  'up{job="kubelet",instance="10.0.0.1:10250"}': '1x60',
  'probe_success{namespace="vault",job="vault-certificate",instance="vault-0"}': '1x60',
  'alertmanager_notifications_failed_total{namespace="monitoring",integration="slack"}': '0x60',
  'kube_node_status_condition{namespace="monitoring",node="a",condition="Ready",status="true"}': '1x60',
  'kube_node_status_condition{namespace="monitoring",node="a",condition="DiskPressure",status="true"}': '0x60',
  'kube_pod_status_phase{namespace="shop",pod="web",phase="Pending"}': '0x60',
  'kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="vault",poddisruptionbudget="vault"}': '1x60',
  'kube_node_info{namespace="monitoring",node="a"}': '1x60',
};
const [target, probe, delivery, node, disk, pod, budget, info] = Object.keys(healthy) as [string, ...string[]];

testWithPrometheus(
  'each problem of the cluster and of the monitoring raises its alert in time, and no other',
  async () => {
    const alerts = [
      ...clusterAlerts('monitoring'),
      ...monitoringAlerts('monitoring').filter(({ name }) => name !== 'Watchdog'),
    ];
    const since = (minute: number, alert: string, series = '', values = '') => ({
      alert,
      minute,
      changes: { [series]: values },
    });
    await checkAlerts(alerts, healthy, [
      since(20, 'TargetDown', target, '1x9 0x50'),
      since(20, 'TargetDown', probe, '1x9 0x50'),
      since(10, 'AlertsNotDelivered', delivery, '0x9 1x50'),
      since(20, 'ClusterMetricsMissing', info, '1x9 stale'),
      since(15, 'NodeNotReady', node, '1x9 0x50'),
      since(20, 'NodePressure', disk, '0x9 1x50'),
      since(25, 'PodPending', pod, '0x9 1x50'),
      since(40, 'DrainBlocked', budget, '1x9 0x50'),
    ]);
  },
);

import type { Alert } from './alert';

/** Problems of the monitoring itself. @param namespace Namespace of Prometheus and its exporters. */
export function monitoringAlerts(namespace: string) {
  return [
    {
      name: 'Watchdog',
      severity: 'heartbeat',
      query: 'vector(1)',
      problem: 'Alerts are delivered.',
      fix: 'No action is needed while it arrives. Let a service outside the cluster expect it, and report when it stops.',
    },
    {
      name: 'TargetDown',
      severity: 'warning',
      // In all namespaces. Vault has its own alerts.
      query: 'up{job!="vault"} == 0 or probe_success == 0',
      for: '10m',
      problem: 'Prometheus gets no metrics from {{ $labels.job }} ({{ $labels.instance }}), so its alerts cannot fire.',
      fix: 'See the reason on the page Target health of Prometheus: `kubectl -n monitoring port-forward svc/prometheus-operated 9090`.',
    },
    {
      name: 'ClusterMetricsMissing',
      severity: 'critical',
      query: `absent(kube_node_info{namespace="${namespace}"})`,
      for: '10m',
      problem:
        'Prometheus gets no metrics from kube-state-metrics, so alerts about snapshots, audit logs and nodes cannot fire.',
      fix: 'See the page Target health of Prometheus. If the sample limit is exceeded, find the namespace with too many objects: `kubectl get pods,cronjobs,pdb -A`.',
    },
    {
      name: 'AlertsNotDelivered',
      severity: 'critical',
      query: `increase(alertmanager_notifications_failed_total{namespace="${namespace}"}[15m]) > 0`,
      problem: 'Alertmanager cannot deliver alerts through {{ $labels.integration }}.',
      fix: 'See the log of Alertmanager, and check the keys of the Secret `alert-receivers`: [Receivers](operation/monitoring.md#receivers).',
    },
  ] satisfies readonly Alert[];
}

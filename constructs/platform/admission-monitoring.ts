import type { Alert } from '../monitoring/alert';
import type { Dashboard } from '../monitoring/dashboard';
import { admissionNamespace } from './constraints';
import { podMonitor } from './kinds/pod-monitor';

/** Port of Gatekeeper's pods with their metrics. */
export const admissionMetricsPort = 8888;

const own = `namespace="${admissionNamespace}"`;
const refusals = `gatekeeper_validation_request_count_total{${own},admission_status="deny"}`;
const slowest = `histogram_quantile(0.99, sum by (le) (rate(gatekeeper_validation_request_duration_seconds_bucket{${own}}[5m])))`;

/** Finds the pods of Gatekeeper: those that answer the API server, and the one that checks existing objects. */
export const admissionMetrics = podMonitor('gatekeeper', {
  selector: { matchLabels: { 'gatekeeper.sh/system': 'yes' } },
  podMetricsEndpoints: [{ port: 'metrics' }],
});

/** Problems of Gatekeeper, and of objects that break its rules. */
export const admissionAlerts = [
  {
    name: 'GatekeeperDown',
    severity: 'critical',
    query: `(sum(up{${own},pod=~"gatekeeper-controller-manager-.+"}) or vector(0)) < 1`,
    for: '5m',
    problem: 'Gatekeeper does not answer. Pods of applications are refused in production, and not checked elsewhere.',
    fix: 'See `kubectl -n gatekeeper-system get pods`. If it stops deployments in production: [If Gatekeeper is down](guides/admission.md#if-gatekeeper-is-down).',
  },
  {
    name: 'GatekeeperAuditStale',
    severity: 'warning',
    // Checks existing objects every minute.
    query: `time() - (max(gatekeeper_audit_last_run_time{${own}}) or vector(0)) > 300`,
    for: '5m',
    problem: 'Gatekeeper does not check existing objects.',
    fix: 'See `kubectl -n gatekeeper-system logs -l control-plane=audit-controller`.',
  },
  {
    name: 'GatekeeperSlow',
    severity: 'warning',
    query: `${slowest} > 1`,
    for: '10m',
    problem:
      'Gatekeeper takes {{ $value | humanizeDuration }} to answer. After 3 seconds, the API server treats it as down.',
    fix: 'Look for restarts and busy nodes: `kubectl -n gatekeeper-system get pods -o wide`. If the load is normal, raise `helmValues.gatekeeper.replicas`.',
  },
  {
    name: 'GatekeeperRefusals',
    severity: 'warning',
    // A person sees the refusal. Controllers repeat it, and nobody sees that their pods are missing.
    query: `sum(increase(${refusals}[5m])) > 10`,
    problem:
      'Gatekeeper has refused {{ $value | humanize }} requests in 5 minutes. A controller may be unable to create its pods.',
    fix: 'See which: `kubectl -n gatekeeper-system logs -l control-plane=controller-manager --tail=-1 | grep denied`, and follow the [rule](guides/admission.md).',
  },
  {
    name: 'GatekeeperViolations',
    severity: 'warning',
    query: `sum(gatekeeper_violations{${own},enforcement_action="deny"}) > 0`,
    for: '15m',
    problem: '{{ $value }} existing objects break rules, and could not be created again.',
    fix: 'List them: `kubectl get constraints`, then `kubectl describe` for each rule with violations.',
  },
] satisfies readonly Alert[];

export const admissionDashboard: Dashboard = {
  title: 'Admission',
  panels: [
    {
      title: 'Objects that break rules',
      queries: { '{{enforcement_action}}': `sum by (enforcement_action) (gatekeeper_violations{${own}})` },
    },
    { title: 'Refusals a second', queries: { refusals: `sum(rate(${refusals}[5m])) or vector(0)` } },
    { title: 'Request duration', unit: 's', queries: { '99 %': slowest } },
    {
      title: 'Time since the last check of existing objects',
      unit: 's',
      queries: { time: `time() - max(gatekeeper_audit_last_run_time{${own}})` },
    },
  ],
};

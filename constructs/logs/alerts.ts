import type { Alert } from '../monitoring/alert';

/** Problems of the log shipper. @param namespace Its namespace. */
export function logAlerts(namespace: string) {
  const output = (metric: string) => `increase(fluentbit_output_${metric}_total{namespace="${namespace}"}[15m])`;
  const fix = `See the answer of CloudWatch Logs: \`kubectl -n ${namespace} logs {{ $labels.pod }}\`. [Logs of pods](operation/runtime-security.md#logs-of-pods) lists what the pod needs.`;
  return [
    {
      name: 'LogsDelayed',
      severity: 'warning',
      query: `${output('retries')} > 0 and ${output('proc_records')} == 0`,
      for: '5m',
      problem: '{{ $labels.pod }} cannot send the logs of its node.',
      fix,
    },
    {
      name: 'LogsLost',
      severity: 'warning',
      query: `${output('dropped_records')} > 0`,
      problem: '{{ $labels.pod }} has dropped lines that it could not send.',
      fix,
    },
  ] satisfies readonly Alert[];
}

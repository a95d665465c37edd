import type { Alert } from '../monitoring/alert';

/**
 * What Falco reports, and problems of Falco itself.
 *
 * @param namespace Namespace of Falco.
 * @param stackNamespace Namespace of Prometheus and its exporters.
 */
export function runtimeAlerts(namespace: string, stackNamespace: string) {
  const fix =
    'Find the event: `kubectl -n ' +
    `${namespace} logs -l app.kubernetes.io/name=falco --prefix --tail=-1 | grep "{{ $labels.rule_name }}"\`. ` +
    'Then follow [When Falco reports something](operation/runtime-security.md#when-falco-reports-something).';
  return [
    {
      name: 'FalcoCritical',
      severity: 'critical',
      query: matched(namespace, '[0-2]'),
      problem: 'Falco reports: {{ $labels.rule_name }}.',
      fix,
    },
    {
      name: 'FalcoWarning',
      severity: 'warning',
      query: matched(namespace, '[34]'),
      problem: 'Falco reports: {{ $labels.rule_name }}.',
      fix,
    },
    {
      name: 'FalcoMissing',
      severity: 'critical',
      query: `${unwatchedNodes(namespace, stackNamespace)} > 0`,
      for: '5m',
      problem: 'Falco does not watch {{ $value }} nodes.',
      fix: `See \`kubectl -n ${namespace} get pods -o wide\`, and the log of the pod that does not run.`,
    },
    {
      name: 'FalcoDropsEvents',
      severity: 'warning',
      query: `rate(falcosecurity_scap_n_drops_total{namespace="${namespace}"}[5m]) > 1`,
      for: '10m',
      problem: 'Falco on {{ $labels.pod }} is too slow, and misses events.',
      fix: 'Find the program with the most system calls on this node. If its load is normal, raise `helmValues.falco.driver.modernEbpf.bufSizePreset`.',
    },
  ] satisfies readonly Alert[];
}

/**
 * Rules that have matched in the last five minutes. A counter begins with its first match, which `increase` does not count.
 *
 * @param priorities Pattern for the number of the priority: 0 is an emergency, 2 is critical, 4 is a warning.
 */
function matched(namespace: string, priorities: string): string {
  const matches = `falcosecurity_falco_rules_matches_total{namespace="${namespace}",priority=~"${priorities}"}`;
  return `sum by (rule_name) (increase(${matches}[5m]) > 0 or (${matches} unless ${matches} offset 5m)) > 0`;
}

/** Query for the number of nodes without Falco. */
export function unwatchedNodes(namespace: string, stackNamespace: string): string {
  return `count(kube_node_info{namespace="${stackNamespace}"}) - (count(up{namespace="${namespace}"} == 1) or vector(0))`;
}

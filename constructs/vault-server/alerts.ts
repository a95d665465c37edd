import type { Alert } from '../monitoring/alert';
import { podLabels } from './names';

/** Value of the label `job` of Vault's own metrics. */
const job = podLabels['app.kubernetes.io/name'];

/** Value of the label `job` of the dates of its certificate. */
export const certificateJob = 'vault-certificate';

/** Problems of the Vault servers. */
export function vaultAlerts({ namespace, nodes }: { readonly namespace: string; readonly nodes: number }) {
  // Other pods may export the same metrics.
  const own = `namespace="${namespace}"`;
  // The metrics of a former leader keep their last value for a day.
  const onLeader = `and on (pod) vault_core_active{${own}} == 1`;
  const auditRunbook = '[Audit logs do not reach their bucket](runbooks/audit-logs.md)';
  const auditLog = '[audit log](runbooks/debugging.md#3-collect-the-logs)';
  const volume = (metric: string) => `kubelet_volume_stats_${metric}_bytes{${own}}`;
  return [
    {
      name: 'VaultSealed',
      severity: 'critical',
      // Nodes that have stopped have no series.
      query: `vault_core_unsealed{${own}} == 0 or label_replace(absent(vault_core_unsealed{${own}}), "pod", "Every node", "", "")`,
      for: '1m',
      problem: '{{ $labels.pod }} is sealed or has stopped.',
      fix: 'Follow the runbook [Vault is sealed](runbooks/sealed.md).',
    },
    {
      name: 'VaultNodeMissing',
      severity: 'critical',
      // A node without a pod has no series, so they are counted.
      query: `(sum(up{${own},job="${job}"}) or vector(0)) < ${nodes}`,
      for: '2m',
      problem: `Only {{ $value }} of ${nodes} Vault nodes answer.`,
      fix: 'Follow the runbook [Vault is sealed, or a node does not come back](runbooks/sealed.md).',
    },
    {
      name: 'VaultNoLeader',
      severity: 'critical',
      query: `(sum(vault_core_active{${own}}) or vector(0)) < 1`,
      for: '1m',
      problem: 'No Vault node is the leader, so Vault answers no requests.',
      fix: 'Follow the runbook [Vault is sealed, or a node does not come back](runbooks/sealed.md), from its step 3.',
    },
    {
      name: 'VaultCannotLoseNode',
      severity: 'critical',
      query: `vault_autopilot_failure_tolerance{${own}} < 1 ${onLeader}`,
      for: '5m',
      problem: 'Vault stops if it loses another node.',
      fix: 'Find the unhealthy node with the runbook [Vault is sealed, or a node does not come back](runbooks/sealed.md).',
    },
    {
      name: 'VaultAuditFailing',
      severity: 'critical',
      // vault_audit_log_request_failure counts only what no device can log.
      query: `rate(vault_audit_sink_failure{${own}}[5m]) > 0`,
      problem:
        'An audit device of {{ $labels.pod }} cannot log. If the other one fails too, Vault denies all requests.',
      fix: `See whether its volume is full: \`kubectl -n vault exec {{ $labels.pod }} -c vault -- df -h\`. Then follow the runbook ${auditRunbook}.`,
    },
    {
      name: 'VaultAuditNotUploaded',
      severity: 'critical',
      // The containers end when they cannot do their work (constructs/vault-server/sidecars.ts).
      query: `increase(kube_pod_container_status_restarts_total{${own},container=~"audit-.+"}[30m]) > 0`,
      problem: 'Audit logs of {{ $labels.pod }} are not uploaded. An attacker on its node could delete them.',
      fix: `See the reason: \`kubectl -n vault logs {{ $labels.pod }} -c {{ $labels.container }} --previous\`. Then follow the runbook ${auditRunbook}.`,
    },
    {
      name: 'VaultCertificateExpires',
      severity: 'critical',
      // cert-manager renews it 30 days before (constructs/vault-server/listener-certificate.ts).
      query: `probe_ssl_earliest_cert_expiry{${own},job="${certificateJob}"} - time() < 21 * 86400`,
      for: '15m',
      problem:
        'The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}. Then no client can connect.',
      fix: "Follow the runbook [Clients reject Vault's certificate](runbooks/certificate.md), from its step 2.",
    },
    {
      name: 'VaultVolumeFull',
      severity: 'critical',
      // The audit volume is kept below 80 % (constructs/vault-server/sidecars.ts).
      query: `${volume('available')} / ${volume('capacity')} < 0.15`,
      for: '5m',
      problem: 'The volume {{ $labels.persistentvolumeclaim }} is almost full.',
      fix: `For an audit volume, follow the runbook ${auditRunbook}. For a data volume, [resize Vault](operation/changes.md#resize-vault).`,
    },
    {
      name: 'VaultSlow',
      severity: 'warning',
      query: `vault_core_handle_request{${own},quantile="0.99"} > 1000`,
      for: '10m',
      problem: '{{ $labels.pod }} takes {{ $value }} ms to answer.',
      fix: 'See the dashboard Vault for the load, and [collect diagnostics](runbooks/debugging.md).',
    },
    {
      name: 'VaultLoginSlow',
      severity: 'warning',
      query: `vault_core_handle_login_request{${own},quantile="0.99"} > 200`,
      for: '10m',
      problem: 'A login through {{ $labels.pod }} takes {{ $value }} ms.',
      fix: 'Check what Vault calls to verify a login: the API server, STS, or the identity provider.',
    },
    {
      name: 'VaultManyLeases',
      severity: 'warning',
      query: `vault_expire_num_leases{${own}} > 100000 ${onLeader}`,
      for: '5m',
      problem: 'Vault has {{ $value }} leases. Each makes its next start slower.',
      fix: `Search the ${auditLog} for clients that log in for each request. Shorten the TTL of their role.`,
    },
    {
      name: 'VaultManyTokens',
      severity: 'warning',
      query: `sum(rate(vault_token_creation{${own}}[5m])) * 60 > 100`,
      for: '5m',
      problem: 'Vault creates {{ $value }} tokens a minute.',
      fix: `Find the client in the ${auditLog}, and let it keep its token.`,
    },
  ] satisfies readonly Alert[];
}

import type { Dashboard } from '../monitoring/dashboard';

/** What the Vault servers do. */
export function vaultDashboard({
  namespace,
  nodes,
}: {
  readonly namespace: string;
  readonly nodes: number;
}): Dashboard {
  const own = `namespace="${namespace}"`;
  const leader = (metric: string) => `${metric}{${own}} and on (pod) vault_core_active{${own}} == 1`;
  const perSecond = (metric: string) => `sum by (pod) (rate(${metric}{${own}}[5m]))`;
  return {
    title: 'Vault',
    panels: [
      // A node without metrics counts as sealed.
      {
        title: 'Vault sealed',
        queries: { nodes: `${nodes} - (sum(min by (pod) (vault_core_unsealed{${own}})) or vector(0))` },
        number: { most: 0 },
      },
      { title: 'Nodes that Vault can lose', queries: { nodes: leader('vault_autopilot_failure_tolerance') } },
      { title: 'Leader', queries: { '{{pod}}': `vault_core_active{${own}}` } },
      { title: 'Requests a second', queries: { '{{pod}}': perSecond('vault_core_handle_request_count') } },
      {
        title: 'Request duration',
        unit: 'ms',
        queries: {
          '99 %': `max(vault_core_handle_request{${own},quantile="0.99"})`,
          '50 %': `max(vault_core_handle_request{${own},quantile="0.5"})`,
        },
      },
      {
        title: 'Vault login request duration',
        unit: 'ms',
        queries: {
          '99 %': `max(vault_core_handle_login_request{${own},quantile="0.99"})`,
          '50 %': `max(vault_core_handle_login_request{${own},quantile="0.5"})`,
        },
      },
      {
        title: 'Auth leases',
        queries: { leases: leader('vault_expire_num_leases'), tokens: `sum(${leader('vault_token_count_by_auth')})` },
      },
      {
        title: 'Audit failures a second',
        queries: { '{{pod}}': perSecond('vault_audit_sink_failure') },
      },
      {
        title: 'Raft commit duration',
        unit: 'ms',
        queries: { '{{pod}}': `vault_raft_commitTime{${own},quantile="0.99"}` },
      },
      { title: 'Memory', unit: 'bytes', queries: { '{{pod}}': `vault_runtime_sys_bytes{${own}}` } },
      {
        title: 'Volumes in use',
        unit: 'percentunit',
        queries: {
          '{{persistentvolumeclaim}}': `kubelet_volume_stats_used_bytes{${own}} / kubelet_volume_stats_capacity_bytes`,
        },
      },
      {
        title: 'Certificate expires in',
        unit: 's',
        queries: { '{{instance}}': `probe_ssl_earliest_cert_expiry{${own},job="vault-certificate"} - time()` },
      },
    ],
  };
}

import type { Dashboard } from '../monitoring/dashboard';
import { argoCd } from '../platform/argo-cd';
import { csiDriver } from './csi';
import { externalSecrets } from './external-secrets-operator';
import { vaultSecretsOperator } from './vault-secrets-operator';

const own = `namespace="${externalSecrets}"`;
const withStatus = (status: string) => `externalsecret_status_condition{${own},condition="Ready",status=~"${status}"}`;
const failed = `(count(min_over_time(${withStatus('False')}[10m]) == 1) or vector(0))`;

/** Whether the copies of the External Secrets Operator are up to date. After ten minutes, a warning counts as failed. */
export const externalSecretsDashboard: Dashboard = {
  title: 'External Secrets',
  panels: [
    {
      title: 'Synced',
      unit: 'percentunit',
      queries: { synced: `sum(${withStatus('True')}) / sum(${withStatus('.+')})` },
    },
    {
      title: 'Sync errors',
      queries: { errors: `sum(increase(externalsecret_sync_calls_error{${own}}[5m])) or vector(0)` },
      number: { most: 0 },
    },
    {
      title: 'ExternalSecret status',
      queries: { ready: `sum(${withStatus('True')})`, warning: `sum(${withStatus('False')}) - ${failed}`, failed },
    },
    {
      title: 'Ready by namespace',
      queries: { '{{exported_namespace}}': `sum by (exported_namespace) (${withStatus('True')})` },
    },
  ],
};

/** A counter exists from its first event on. */
const recent = (counter: string, namespace: string) =>
  `sum(increase(${counter}_total{namespace="${namespace}"}[5m])) or vector(0)`;

function requests(title: string, namespace: string, all: string, errors: string) {
  return {
    title: `${title} in five minutes`,
    queries: { all: recent(all, namespace), failed: recent(errors, namespace) },
  };
}

export const vaultSecretsOperatorDashboard: Dashboard = {
  title: 'Vault Secrets Operator',
  panels: [
    requests('Requests', vaultSecretsOperator.namespace, 'vso_client_operations', 'vso_client_operations_errors'),
    {
      title: 'Valid objects',
      queries: {
        '{{controller}}': `sum by (controller) (controller_resource_status{namespace="${vaultSecretsOperator.namespace}"})`,
      },
    },
  ],
};

export const csiDashboard: Dashboard = {
  title: 'CSI driver',
  panels: [
    requests('Mounts', csiDriver, 'node_publish', 'node_publish_error'),
    requests('Updates', csiDriver, 'rotation_reconcile', 'rotation_reconcile_error'),
  ],
};

export const certManagerDashboard: Dashboard = {
  title: 'cert-manager',
  panels: [
    {
      title: 'Days until renewal',
      queries: {
        '{{exported_namespace}}/{{name}}':
          '((certmanager_certificate_renewal_timestamp_seconds{namespace="cert-manager"} > 0) - time()) / 86400',
      },
    },
  ],
};

export const argoCdDashboard: Dashboard = {
  title: 'Argo CD',
  panels: ['sync', 'health'].map((state) => ({
    title: `Applications by ${state} status`,
    queries: { [`{{${state}_status}}`]: `sum by (${state}_status) (argocd_app_info{namespace="${argoCd}"})` },
  })),
};

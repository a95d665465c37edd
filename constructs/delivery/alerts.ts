import type { Alert } from '../monitoring/alert';
import { argoCd } from '../platform/argo-cd';
import { csiDriver } from './csi';
import { externalSecrets } from './external-secrets-operator';
import { vaultSecretsOperator } from './vault-secrets-operator';

const notArrived = '[When a secret does not arrive](guides/delivery.md#when-a-secret-does-not-arrive).';
const notReady = `{namespace="${externalSecrets}",condition="Ready",status="False"} == 1`;

/** Problems of the External Secrets Operator. The labels of a store or secret begin with `exported_`. */
export const externalSecretsAlerts = [
  {
    name: 'SecretStoreNotReady',
    severity: 'critical',
    query: `secretstore_status_condition${notReady} or clustersecretstore_status_condition${notReady}`,
    for: '5m',
    problem: 'The SecretStore {{ $labels.exported_namespace }}/{{ $labels.name }} cannot log in to Vault.',
    fix:
      'See the message of `kubectl -n {{ $labels.exported_namespace }} describe secretstore {{ $labels.name }}`. ' +
      `A store without a namespace is a \`clustersecretstore\`. Then follow ${notArrived}`,
  },
  // It fires for each single copy, so sync errors and the share of good copies have panels, and no alerts.
  {
    name: 'ExternalSecretNotReady',
    severity: 'warning',
    query: `externalsecret_status_condition${notReady}`,
    for: '10m',
    problem: 'The Secret of {{ $labels.exported_namespace }}/{{ $labels.name }} is not up to date.',
    fix:
      'See the message of `kubectl -n {{ $labels.exported_namespace }} describe externalsecret {{ $labels.name }}`: ' +
      notArrived,
  },
] satisfies readonly Alert[];

/** Applications that are not as Git has them. */
export const argoCdAlerts = [
  {
    name: 'ArgoAppOutOfSync',
    severity: 'warning',
    query: `argocd_app_info{namespace="${argoCd}",sync_status!="Synced"} == 1`,
    for: '30m',
    problem: 'The cluster does not have what Git has for the application {{ $labels.name }}.',
    fix: 'See the message of `kubectl -n argocd describe application {{ $labels.name }}`.',
  },
  {
    name: 'ArgoAppUnhealthy',
    severity: 'warning',
    query: `argocd_app_info{namespace="${argoCd}",health_status=~"Degraded|Missing"} == 1`,
    for: '15m',
    problem: 'The application {{ $labels.name }} does not work: {{ $labels.health_status }}.',
    fix: 'See which object is unhealthy: `kubectl -n argocd describe application {{ $labels.name }}`.',
  },
] satisfies readonly Alert[];

const inEvents = `Find them with \`kubectl get events -A --field-selector type=Warning\`: ${notArrived}`;

export const vaultSecretsOperatorAlerts = [
  {
    name: 'VaultSecretsOperatorFails',
    severity: 'warning',
    query: `sum by (operation) (increase(vso_client_operations_errors_total{namespace="${vaultSecretsOperator.namespace}"}[5m])) > 0`,
    for: '10m',
    problem: 'Requests of the Vault Secrets Operator fail ({{ $labels.operation }}). Some copies are not up to date.',
    fix: inEvents,
  },
] satisfies readonly Alert[];

export const csiAlerts = [
  {
    name: 'CsiSecretsFail',
    severity: 'warning',
    query: ['node_publish', 'rotation_reconcile']
      .map((step) => `sum(increase(${step}_error_total{namespace="${csiDriver}"}[5m])) > 0`)
      .join(' or '),
    for: '10m',
    problem: 'The CSI driver cannot mount or update secrets. Pods wait, or keep old values.',
    fix: inEvents,
  },
] satisfies readonly Alert[];

export const certManagerAlerts = [
  {
    name: 'CertificateNotIssued',
    severity: 'warning',
    // A certificate stays ready until it expires. One that was never issued has the time 0.
    query: 'certmanager_certificate_renewal_timestamp_seconds{namespace="cert-manager"} < time()',
    for: '15m',
    problem: 'cert-manager cannot issue or renew {{ $labels.exported_namespace }}/{{ $labels.name }}.',
    fix: `See \`kubectl -n {{ $labels.exported_namespace }} describe issuer,certificaterequest\`: ${notArrived}`,
  },
] satisfies readonly Alert[];

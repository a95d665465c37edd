import { Construct } from 'constructs';
import { z } from 'zod';
import { type LocatedChart, locatedChart } from '../platform/chart';
import { ChartRelease } from '../platform/chart-release';
import { type CustomResource, CustomResources } from '../platform/custom-resources';
import { vaultAuth } from '../platform/kinds/vault-auth';
import { vaultConnection } from '../platform/kinds/vault-connection';
import { vaultDynamicSecret } from '../platform/kinds/vault-dynamic-secret';
import { vaultPKISecret } from '../platform/kinds/vault-pki-secret';
import { vaultStaticSecret } from '../platform/kinds/vault-static-secret';
import { checkProps, newId, type PropSchemas } from '../props';
import { ownVault, surroundingsOf, vaultOf } from '../surroundings';
import { addDependency } from '../terraform/construct-dependencies';
import type { KubernetesAuth } from '../vault/auth/kubernetes-auth';
import { Duration } from '../vault/duration';
import { TransitEngine } from '../vault/engines/transit-engine';
import { Workload } from '../vault/workload';
import { listenerSecretName } from '../vault-server/listener-certificate';
import { publishedCaName } from '../vault-server/published-ca';
import type { Delivered } from './delivered';

/** Name of the operator's release and namespace. */
export const vaultSecretsOperator = { name: 'vault-secrets-operator', namespace: 'vault-secrets-operator' } as const;

/**
 * In Vault's namespace, which has the CA. Other namespaces refer to it.
 *
 * @public
 */
export const vaultNamespace = ownVault.home;
const connectionName = 'vault';
const connectionRef = (scope: Construct) => `${vaultOf(scope).home}/${connectionName}`;

/** Names in Vault of the operator's role, its engine and the key in it. */
const cache = { role: 'vault-secrets-operator', mount: 'vault-secrets-operator', key: 'tokens' } as const;

/** Path of the engine of {@link OperatorCache}. */
export const operatorCacheMount: string = cache.mount;

export interface VaultSecretsOperatorProps {
  /** The Helm chart `vault-secrets-operator`. */
  readonly chart: LocatedChart;
}

const schema = z.strictObject({ chart: locatedChart } satisfies PropSchemas<VaultSecretsOperatorProps>);

/**
 * Copies secrets from Vault into Kubernetes Secrets.
 *
 * It can read and change every Secret of the cluster, and log in to Vault as every workload: its chart has no narrower role.
 *
 * @see https://developer.hashicorp.com/vault/docs/deploy/kubernetes/vso
 * @example
 * const chart = { repository: 'https://helm.releases.hashicorp.com', chart: 'vault-secrets-operator', version: '1.5.0' };
 * new VaultSecretsOperator(scope, 'operator', { chart });
 */
export class VaultSecretsOperator extends Construct {
  constructor(scope: Construct, id: string, props: VaultSecretsOperatorProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { namespace, kubernetesAuth: mount } = vaultOf(this);
    const release = new ChartRelease(this, 'Release', {
      chart: props.chart,
      ...vaultSecretsOperator,
      values: {
        metricsService: { ports: [{ name: 'metrics', port: 8080 }] },
        controller: {
          replicas: 2,
          // The chart would write both limits, of which Kubernetes allows one.
          podDisruptionBudget: { enabled: true, maxUnavailable: 1, minAvailable: '' },
          podSecurityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
          securityContext: {
            allowPrivilegeEscalation: false,
            readOnlyRootFilesystem: true,
            capabilities: { drop: ['ALL'] },
          },
          manager: {
            // The chart's proxy wants a token, which Prometheus sends to no pod. Only Prometheus can connect.
            extraArgs: ['--metrics-bind-address=:8080'],
            globalTransformationOptions: { excludeRaw: true },
            globalVaultAuthOptions: { allowDefaultGlobals: false },
            // Without its tokens, a restarted operator would replace all database users, and restart their applications.
            clientCache: {
              persistenceModel: 'direct-encrypted',
              storageEncryption: {
                enabled: true,
                vaultConnectionRef: connectionRef(this),
                ...(namespace && { namespace }),
                ...(mount !== ownVault.kubernetesAuth && { mount }),
                transitMount: cache.mount,
                keyName: cache.key,
                kubernetes: { role: cache.role, tokenAudiences: ['vault'] },
              },
            },
            // The chart's limit of 128 MiB is too low (hashicorp/vault-secrets-operator#949).
            resources: { requests: { cpu: '20m', memory: '128Mi' }, limits: { cpu: null, memory: '512Mi' } },
          },
        },
      },
    });
    addDependency(addConnection(this), release);
  }
}

/** Tells a Vault Secrets Operator how to connect to Vault. Deliveries refer to this connection. */
export function addConnection(scope: Construct): Construct {
  const { address, home, privateCa } = vaultOf(scope);
  const caCertSecretRef = surroundingsOf(scope).vault ? publishedCaName : listenerSecretName;
  return new CustomResources(scope, 'Connection', {
    name: 'vault-connection',
    namespace: home,
    resources: [
      vaultConnection(connectionName, { address, ...(privateCa && { caCertSecretRef }), skipTLSVerify: false }),
    ],
  });
}

/**
 * Lets the Vault Secrets Operator encrypt the tokens that it keeps in the cluster.
 *
 * @example
 * new OperatorCache(scope, 'operator-cache');
 */
export class OperatorCache extends Construct {
  /** @param auth The auth method that all tenants share. Leave it out if another stack creates it. */
  constructor(scope: Construct, id: string, auth?: KubernetesAuth) {
    super(scope, newId(scope, id));
    const key = new TransitEngine(this, 'transit', { path: cache.mount }).key(cache.key, {
      type: 'aes256-gcm96',
      rotation: Duration.days(90),
    });
    const operator = new Workload(this, cache.role, {
      ...(auth && { auth }),
      namespace: vaultSecretsOperator.namespace,
      serviceAccount: `${vaultSecretsOperator.name}-controller-manager`,
      token: { period: Duration.hours(1) },
    });
    key.grantEncrypt(operator);
    key.grantDecrypt(operator);
  }
}

/** Custom resources that make the operator deliver. */
export function resourcesOf(delivery: Delivered): readonly CustomResource[] {
  const { namespace, serviceAccount, login } = delivery.workload;
  const vault = vaultOf(delivery.workload);
  return [
    vaultAuth(serviceAccount, {
      method: 'kubernetes',
      mount: login.mount,
      vaultConnectionRef: connectionRef(delivery.workload),
      ...(vault.namespace && { namespace: vault.namespace }),
      kubernetes: { role: login.role, serviceAccount, audiences: [login.audience] },
    }).in(namespace),
    secretOf(delivery).in(namespace),
  ];
}

function secretOf({ workload, source, secret, fields, onChange }: Delivered): CustomResource {
  const { mount, path, certificate } = source;
  const { namespace } = vaultOf(workload);
  const common = {
    ...(namespace && { namespace }),
    vaultAuthRef: workload.serviceAccount,
    mount,
    destination: {
      name: secret,
      create: true,
      transformation: { excludeRaw: true, includes: fields.map((field) => `^${field.replaceAll('.', '\\.')}$`) },
    },
    ...(onChange === 'restart' && {
      rolloutRestartTargets: [{ kind: 'Deployment' as const, name: workload.deployment }],
    }),
  };
  if (source.kind === 'kv') {
    // The operator restarts nothing without HMACs.
    return vaultStaticSecret(secret, { ...common, type: 'kv-v2', path, refreshAfter: '1m', hmacSecretData: true });
  }
  if (certificate) {
    const [commonName, ...altNames] = certificate.names;
    return vaultPKISecret(secret, {
      ...common,
      role: path,
      commonName: commonName!,
      altNames,
      expiryOffset: `${Math.floor(certificate.ttl.toSeconds() / 3)}s`,
      destination: { ...common.destination, type: 'kubernetes.io/tls' },
    });
  }
  // To revoke leases, every workload would need access to those of all others.
  return vaultDynamicSecret(secret, { ...common, path, allowStaticCreds: source.kind === 'static-creds' });
}

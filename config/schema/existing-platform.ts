import { z } from 'zod';
import { cidr, eksClusterName, isUrl, kmsKeyArn, kubernetesName, namespace, text } from '../../constructs/formats';
import { authPath } from '../../constructs/vault/auth/auth-method';
import { distinct, keyName } from './formats';

const cluster = z.strictObject({
  /** Name of the cluster, in the account and the region of the environment. */
  name: eksClusterName,
  /** Whether Vault runs on nodes with the label and the taint `dedicated=vault`, which the owner provides in each zone. @default true */
  dedicatedNodes: z.boolean().default(true),
  /** KMS key for the volumes of Vault and Prometheus. The cluster's EBS CSI driver must be able to use it. @default - the default key of EBS */
  volumeKeyArn: kmsKeyArn.optional(),
});

const labels = z.record(
  keyName(/^([a-z\d.-]{1,253}\/)?[A-Za-z\d]([\w.-]{0,61}[A-Za-z\d])?$/, 'the key of a label. Write it as release.'),
  text(/^[A-Za-z\d]([\w.-]{0,61}[A-Za-z\d])?$/, 'the value of a label. Write a name without blanks.'),
);

const controllers = z.strictObject({
  /** The cert-manager of the cluster. Write `{}` for the usual names. @default - Strongroom installs it if it is needed */
  certManager: z
    .strictObject({
      /** Namespace of its pods. @default 'cert-manager' */
      namespace: namespace.default('cert-manager'),
      /** Service account of its controller. @default 'cert-manager' */
      serviceAccount: kubernetesName.default('cert-manager'),
    })
    .optional(),
  /** The AWS Load Balancer Controller. Write `{}`. @default - Strongroom installs it for `vault.loadBalancer` and `ingress` */
  loadBalancer: z.strictObject({}).optional(),
  /**
   * The Prometheus Operator, with a Prometheus and kube-state-metrics. Strongroom adds its alerts, monitors and dashboards.
   *
   * @default - Strongroom installs it for `monitoring`
   */
  prometheus: z
    .strictObject({
      /** Namespace of Prometheus. @default 'monitoring' */
      namespace: namespace.default('monitoring'),
      /** Labels by which it selects rules and monitors, such as `{ release: 'kube-prometheus-stack' }`. @default - none */
      labels: labels.optional(),
    })
    .optional(),
  /** The Vault Secrets Operator. @default - Strongroom installs it if a delivery needs it */
  vaultSecretsOperator: z
    .strictObject({
      /** Namespace of its pods. @default 'vault-secrets-operator' */
      namespace: namespace.default('vault-secrets-operator'),
    })
    .optional(),
  /** The External Secrets Operator. @default - Strongroom installs it if a store or `gitops` needs it */
  externalSecrets: z
    .strictObject({
      /** Namespace of its pods. @default 'external-secrets' */
      namespace: namespace.default('external-secrets'),
      /** Service account of its controller. @default 'external-secrets' */
      serviceAccount: kubernetesName.default('external-secrets'),
    })
    .optional(),
  /** The Secrets Store CSI driver, without Vault's provider. Write `{}`. @default - Strongroom installs it if a delivery needs it */
  csiDriver: z.strictObject({}).optional(),
});

const vault = z.strictObject({
  /** URL of Vault for pipelines and pods, without a path: `https://vault.example.org:8200`. */
  address: text(
    (value) => /^https:\/\/[a-z\d]([a-z\d.-]*[a-z\d])?(:[1-9]\d*)?$/.test(value) && isUrl(value),
    'the address of a Vault. Write it with https and without a path, for example https://vault.example.org:8200.',
  ),
  /** Namespace of Vault Enterprise, or `admin` for HCP Vault. @default - the root namespace */
  namespace: text(/^[\w-]+(\/[\w-]+)*$/, 'a namespace of Vault. Write it as admin or admin/team.').optional(),
  /** PEM of the CA that signed its certificate. @default - public CAs */
  ca: z.string().optional(),
  /** Path of its Kubernetes auth method, which its owner has configured for the cluster. Tenants add roles to it. @default 'kubernetes' */
  kubernetesAuth: authPath.default('kubernetes'),
  /** Ranges in which Vault has its addresses. Network policies let its clients connect to its port there. @default ['0.0.0.0/0'] */
  cidrs: distinct(cidr).min(1).default(['0.0.0.0/0']),
});

/** The fields of `existing` for the cluster and what runs in it. */
export const existingPlatform = {
  /** An EKS cluster that other teams can use too, instead of the stack `cluster`. It needs `existing.network`. @default - created */
  cluster: cluster.optional(),
  /** Controllers that the existing cluster has already. Strongroom uses them, and does not install its own. @default - none */
  controllers: controllers.optional(),
  /**
   * A running Vault. The environment then has no servers, seal key or snapshots. It has a cluster only with `existing.cluster` or
   * `cluster.nodeGroups`.
   *
   * @default - created
   */
  vault: vault.optional(),
};

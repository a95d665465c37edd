import { z } from 'zod';
import { shown } from '../../constructs/explain';
import { accountId, isUrl, namespace, region, registry, text } from '../../constructs/formats';
import { stages } from '../../constructs/vault/stage';
import { admission } from './admission';
import { backup } from './backup';
import { cluster } from './cluster';
import { existing } from './existing';
import { distinct, environmentName } from './formats';
import { gitops } from './gitops';
import { helmValues } from './helm-values';
import { ingress } from './ingress';
import { issuers, logins } from './logins';
import { apiAlarms, podLogs } from './logs';
import { monitoring } from './monitoring';
import { namespaces } from './namespaces';
import { network } from './network';
import { ownRoles } from './organization';
import { recovery } from './recovery';
import { seal } from './seal';
import { sharesWith } from './sharing';
import { snapshots } from './snapshots';
import { tags } from './tags';
import { database, vault } from './vault';
import { versionOverrides } from './versions';

/** Fields of an environment file. */
export const fields = z.strictObject({
  /** Name such as `prod`: 2 to 12 lower-case letters, digits and hyphens. Names of stacks and of AWS resources contain it. */
  name: environmentName,
  /** ID of the AWS account, as text: `'111122223333'`. Terraform refuses to work in any other account. */
  account: accountId,
  /** AWS region, for example `eu-central-1`. */
  region,
  /** Stages of applications that have their secrets in this environment's Vault. Name at least one. Tenants get the list in their props. */
  stages: distinct(z.enum(stages)).min(1),
  /**
   * Whether the rules for production apply. They require the stage `prod`, three zones, no single NAT gateway, no public endpoint, recovery shares
   * and daily snapshots. Snapshots, backups and audit logs get a `COMPLIANCE` lock, which nobody can remove.
   *
   * @default false
   */
  production: z.boolean().default(false),
  /**
   * Whether the environment has no data to lose. Its resources lack Terraform's `prevent_destroy`, no change is refused, and pipelines leave it out.
   * `strongroom up` needs such an environment.
   *
   * @default false
   */
  disposable: z.boolean().default(false),
  /** Parts that exist already, and that Strongroom uses instead of creating its own. @default - none */
  existing: existing.prefault({}),
  /** The VPC. With `existing.network`, set only `clientCidrs` and `databaseCidrs`. */
  network: network.prefault({}),
  /** The EKS cluster. With `existing.cluster`, set only `kubernetesVersion`, `serviceCidr` and `nodeAgentNamespaces`. */
  cluster: cluster.prefault({}),
  /** Rules for all pods and namespaces, which Gatekeeper enforces. */
  admission: admission.prefault({}),
  /** Kubernetes namespaces that Strongroom creates for applications, by name. @default - none */
  namespaces: namespaces.default({}),
  /** Namespaces that their teams create, and from which workloads log in to Vault. Each needs the label `vault-client=true`. @default - none */
  externalNamespaces: distinct(namespace).default([]),
  /** HTTPS from the internet to the namespaces that have `load-balancer` in their `callers`. @default - none */
  ingress: ingress.optional(),
  /** The KMS key that unseals Vault. */
  seal: seal.prefault({}),
  /**
   * Recovery shares, with which their holders together can generate a root token. They cannot unseal Vault. Production needs them, except with
   * `seal.replicaOf` or `existing.vault`.
   *
   * @default - none
   */
  recovery: recovery.optional(),
  /** The Vault servers, for example `{ nodes: 3 }`. @default - **required** without `existing.vault` */
  vault: vault.prefault({ nodes: 3 }),
  /** Schedule and retention of Vault's snapshots. */
  snapshots: snapshots.prefault({}),
  /**
   * Velero, which saves the objects of the cluster every night. `false` leaves it out.
   *
   * @default - installed, except with `existing.cluster` or `existing.vault`
   */
  backup: backup.prefault({}),
  /** Whether a daily job compares Vault with the program. @default - `true`, except with `existing.vault` */
  compliance: z.boolean().default(true),
  /** Whether Falco watches all containers. @default - `true` in a cluster that the environment creates */
  runtimeSecurity: z.boolean().default(true),
  /** Fluent Bit, which sends the logs of pods and Falco's events to CloudWatch Logs. `{}` turns it on. @default false */
  podLogs: podLogs.default(false),
  /** CloudWatch alarms for dangerous requests to the Kubernetes API. `{}` turns them on. @default false */
  apiAlarms: apiAlarms.default(false),
  /** Prometheus, Alertmanager and Grafana, with the alerts of docs/alerts.md. `false` leaves them out. @default - installed, if there is a cluster */
  monitoring: monitoring.prefault({}),
  /** Argo CD, which applies `manifests/<environment>` from Git, and the External Secrets Operator. `{}` turns them on. @default false */
  gitops: gitops.default(false),
  /**
   * Keeps the operator of a way of delivery installed, although no delivery uses it any more. Set it for the one apply that moves the last delivery
   * to another way (docs/guides/delivery.md).
   *
   * @default - none
   */
  formerWays: distinct(z.enum(['operator', 'csi', 'store'])).default([]),
  /** Tenants of this environment's Vault, by their names in the project's `tenants`. @default - none */
  tenants: distinct(z.string()).default([]),
  /** Addresses of tenants' databases, by a name that the tenant chooses, such as `billing-db`. Tenants get them in their props. @default - none */
  databases: z.record(z.string(), database).default({}),
  /** Issuers of the tokens of CI jobs. @default - those of the organization */
  issuers: issuers.prefault({}),
  /**
   * Logins of people and pipelines to Vault. If you set this field, write `oidc: {}` and `github: {}` to keep the organization's logins.
   *
   * @default - `oidc` and `github`, if the organization has them. With `existing.vault`, only `github`
   */
  logins: logins.optional(),
  /** IAM roles of people, as path and name. Set them before the first apply. @default - those of the organization */
  roles: ownRoles.optional(),
  /**
   * Days that CloudWatch Logs keeps control-plane logs, flow logs and the logs of pods. In production, audit logs of Vault are locked for as long.
   *
   * @default 365
   */
  logRetentionDays: z
    .literal([365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288, 3653], {
      error: ({ input }) =>
        `${shown(input)} is not a retention that CloudWatch Logs offers and auditors accept. Use 365, 400, 545, 731 or more.`,
    })
    .default(365),
  /**
   * Tags of all AWS resources. They must include the cost centre: `{ 'cost-centre': 'platform' }`, or spelt `CostCenter` or `cost_center`. `owner`
   * and `environment` are added. With those, there can be 40.
   */
  tags,
  /** Source of Helm charts. A folder of charts in the variable `STRONGROOM_CHARTS` takes precedence. @default - their publishers */
  charts: z
    .strictObject({
      /** OCI registry that has all charts, for example `oci://registry.example.org/charts`. @default - none */
      ociMirror: text(
        (value) => /^oci:\/\/[a-z0-9.-]+(:\d+)?(\/[a-z0-9._-]+)*$/.test(value) && isUrl(value),
        'an OCI address. Write it without a tag or / at the end, for example oci://registry.example.org/charts.',
      ).optional(),
    })
    .default({}),
  /**
   * Your own Helm values, by chart: `{ vault: { server: { logLevel: 'debug' } } }`. They are merged over Strongroom's as Helm merges a second file,
   * and the guardrails check the result. @default - none
   */
  helmValues: helmValues.default({}),
  /** Source of container images. @default - their publishers */
  images: z
    .strictObject({
      /** Registry, or a path in it, that holds every image under its full name, for example `registry.example.org/mirror`. @default - none */
      mirror: registry.optional(),
    })
    .default({}),
  /** Versions of charts, images and add-ons for this environment. @default - those of the project */
  versions: versionOverrides.default({}),
  /**
   * Confirms what this environment has in common with others, by their names: `{ dev: ['account'] }`. Without it, the same account, database host,
   * OIDC group, holder, host name or GitHub environment (`pipeline`) is refused.
   *
   * @default - none
   */
  sharesWith: sharesWith.default({}),
});

/** What an environment file writes. */
export type EnvironmentInput = z.input<typeof fields>;

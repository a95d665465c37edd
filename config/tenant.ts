import type { Construct } from 'constructs';
import type { Stage } from '../constructs/vault/stage';

/** Address of a database server, as its certificate names it. */
export interface DatabaseAddress {
  /** Name of the server, as in its certificate. */
  readonly host: string;
  /** TCP port of the server. @default - the usual port of the database */
  readonly port?: number;
  /** PEM of the CA that signed its certificate. @default - the CAs that Vault's image trusts */
  readonly ca?: string;
}

/** What a tenant gets from the environment that it is in. */
export interface TenantProps {
  /** Name of the environment. */
  readonly environment: string;
  /** Whether the environment has `production: true`. */
  readonly production: boolean;
  /** Stages of applications that have their secrets in this environment's Vault. */
  readonly stages: readonly Stage[];
  /** AWS account with the IAM roles of workloads. */
  readonly account: string;
  /**
   * `strongroom-<environment>`. Begin the names of IAM roles with it, because CI can create no others. A cluster that the environment creates has
   * this name.
   */
  readonly cluster: string;
  /** Name of the EKS cluster, also of an existing one. @default - `cluster` */
  readonly clusterName?: string;
  /** AWS region of the environment. */
  readonly region: string;
  /** `databases` of the environment. It can lack the name that a tenant looks up. */
  readonly databases: Readonly<Record<string, DatabaseAddress>>;
  /** Issuers of the tokens of CI jobs. */
  readonly issuers: {
    /** `discoveryUrl` of a `JwtAuth` for GitHub Actions. */
    readonly github: string;
    /** `discoveryUrl` of a `JwtAuth` for GitLab CI. */
    readonly gitlab: string;
  };
  /** URL of the Git repository that Argo CD reads. @default - none: the environment has no `gitops` */
  readonly repository?: string;
  /** What a tenant needs to run its applications. @default - none */
  readonly applications?: {
    /** Namespaces of the environment with `applications: true`. */
    readonly namespaces: readonly string[];
    /** Image of Vault, for `agentImage` of a `Deployment`. */
    readonly agentImage: string;
  };
  /**
   * Keys that the Secret `alert-receivers` needs for `monitoring.routes`, such as `slack-platform-alerts`.
   *
   * @default - none: the environment has no Prometheus of its own
   */
  readonly alertReceivers?: readonly string[];
}

/** Class of a tenant. Its stack has the Vault provider and the Terraform state. */
export type Tenant = new (scope: Construct, props: TenantProps) => Construct;

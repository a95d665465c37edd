import type { OidcProvider } from '../cluster/workload-identity';
import type { LocatedChart } from '../platform/chart';

export interface VaultServerProps {
  /** The Helm chart `vault`. */
  readonly chart: LocatedChart;
  /** Container image of Vault. */
  readonly image: {
    /** Name with its registry, for example `docker.io/hashicorp/vault`. */
    readonly repository: string;
    /** Tag that starts with a version, for example `2.0.4`. */
    readonly tag: string;
  };
  /** Namespace of Vault. */
  readonly namespace: string;
  /** Name of the Vault cluster for clients and metrics. */
  readonly clusterName: string;
  /** Number of servers. With 3, one can fail; with 5, two. */
  readonly nodes: 3 | 5;
  /** Memory of each server, at least 256. */
  readonly memoryMiB: number;
  /** CPU of each server, in thousandths of a core, at least 100. */
  readonly cpuMillis: number;
  /** Size of the data volume of each server, 1 to 16384. An apply cannot change it later: grow the volumes first. */
  readonly dataGiB: number;
  /** Size of the audit volume of each server, 1 to 16384. An apply cannot change it later: grow the volumes first. */
  readonly auditGiB: number;
  /** Folder for audit logs, where the audit volume is mounted. */
  readonly auditFolder: string;
  /** Bucket that keeps the audit logs, in the region of the seal. */
  readonly auditTrail: {
    /** Name of the bucket. */
    readonly bucket: string;
    /** Key that encrypts the bucket. */
    readonly keyArn: string;
    /** Folder in the bucket, without slashes at its ends. */
    readonly folder: string;
    /** Image with `aws` and a shell. */
    readonly awsImage: string;
  };
  /** Name of the storage class of the volumes, such as an {@link EncryptedStorageClass}. */
  readonly storageClass: string;
  /** Name of an existing priority class for the pods. */
  readonly priorityClass: string;
  /** Whether the pods run only on nodes with the label `dedicated=vault`. @default true */
  readonly dedicatedNodes?: boolean;
  /** The KMS key that unseals Vault. */
  readonly seal: {
    /** AWS region of the key. */
    readonly region: string;
    /** ARN of the key, or of its replica in that region. */
    readonly keyArn: string;
  };
  /** The cluster's OpenID Connect provider. */
  readonly oidcProvider: OidcProvider;
  /** Name of the IAM role that Vault gets. */
  readonly roleName: string;
  /** AWS account with the roles that log in to Vault. */
  readonly accountId: string;
  /** Ranges of load balancers that pass on the client's address through the PROXY protocol. @default - none */
  readonly proxyCidrs?: readonly string[];
  /** Lets holders of recovery shares generate a root token without a login. Everyone who reaches Vault can then cancel their attempt. @default false */
  readonly rootWithoutLogin?: boolean;
}

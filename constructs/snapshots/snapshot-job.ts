import { ClusterRoleBindingV1 } from '@cdktf/provider-kubernetes/lib/cluster-role-binding-v1';
import { ClusterRoleV1 } from '@cdktf/provider-kubernetes/lib/cluster-role-v1';
import { CronJobV1 } from '@cdktf/provider-kubernetes/lib/cron-job-v1';
import { NetworkPolicyV1 } from '@cdktf/provider-kubernetes/lib/network-policy-v1';
import { ServiceAccountV1 } from '@cdktf/provider-kubernetes/lib/service-account-v1';
import { Construct } from 'constructs';
import { z } from 'zod';
import { type OidcProvider, WorkloadIdentity } from '../cluster/workload-identity';
import {
  arn,
  bucketFolder,
  bucketName,
  cidr,
  image,
  kmsKeyArn,
  list,
  namespace,
  oidcProvider,
  region,
  roleName,
  text,
  whole,
} from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';
import { addDependency } from '../terraform/construct-dependencies';
import { caSource, jobContainerSecurity, jobPod, tokenSource } from '../vault-server/job-pod';
import { releaseName } from '../vault-server/names';
import { clientLabel } from '../vault-server/network-policies';
import { jobFolders, objectsScript, savedObjects, saveScript, uploadScript } from './snapshot-scripts';

export interface SnapshotJobProps {
  /** Namespace of Vault. */
  readonly namespace: string;
  /** Schedule in UTC, as five cron fields, for example `0 1,13 * * *`. Ranges and names are not possible. */
  readonly schedule: string;
  /** Name of the bucket for snapshots. */
  readonly bucket: string;
  /** ARN of that bucket. */
  readonly bucketArn: string;
  /** Key that encrypts the bucket. */
  readonly keyArn: string;
  /** Folder in the bucket, without slashes at its ends. */
  readonly folder: string;
  /** Region of the bucket. */
  readonly region: string;
  /** Name of the job's IAM role. */
  readonly roleName: string;
  /** The cluster's OpenID Connect provider. */
  readonly oidcProvider: OidcProvider;
  /** Ranges that the job may call by HTTPS. They must have the addresses of S3, STS and the API server. @default - all addresses */
  readonly httpsCidrs?: readonly string[];
  /** Image with `vault` and a shell. */
  readonly vaultImage: string;
  /** Image with `aws` and a shell. */
  readonly awsImage: string;
  /** Memory for the snapshot, which is never written to a disk: 128 to 65536. */
  readonly memoryMiB: number;
  /** Whether to also save the applications of Argo CD, ExternalSecrets and namespaces. @default false */
  readonly gitops?: boolean;
}

/** Minute, hour, day, month and weekday. */
const cronNumbers = ['[0-5]?\\d', '([01]?\\d|2[0-3])', '([1-9]|[12]\\d|3[01])', '([1-9]|1[0-2])', '[0-6]'];
const schedule = text(
  new RegExp(`^${cronNumbers.map((number) => `(\\*(/[1-9]\\d?)?|${number}(,${number})*)`).join(' ')}$`),
  'a schedule. Write minute, hour, day, month and weekday as numbers, lists, * or steps, as in 0 1,13 * * *.',
);

const schema = z.strictObject({
  namespace,
  schedule,
  bucket: bucketName,
  bucketArn: arn(/s3:::[a-z\d][a-z\d.-]{1,61}[a-z\d]/, 'the ARN of a bucket. Write it as arn:aws:s3:::bucket.'),
  keyArn: kmsKeyArn,
  folder: bucketFolder,
  region,
  roleName,
  oidcProvider,
  httpsCidrs: list(cidr, 1).exactOptional(),
  vaultImage: image,
  awsImage: image,
  memoryMiB: whole(128, 65536, 'MiB'),
  gitops: z.boolean().exactOptional(),
} satisfies PropSchemas<SnapshotJobProps>);

/** Name of the job, of its service account, and of its role in Vault (policies/snapshot.ts). */
export const snapshotJobName = 'vault-snapshot';

const labels = { 'app.kubernetes.io/name': snapshotJobName, ...clientLabel } as const;

/**
 * A CronJob that saves snapshots of Vault to a bucket. An attacker who controls the job can write snapshots and see encrypted data of
 * Vault, but cannot read or delete objects in the bucket.
 *
 * One container saves the snapshot, another uploads it. Each has its own image, and only the credentials that it needs. If either fails,
 * the job fails. The metric `kube_cronjob_status_last_successful_time` shows when it last succeeded.
 *
 * @example
 * new SnapshotJob(scope, 'snapshot-job', {
 *   namespace: 'vault',
 *   schedule: '0 1 * * *',
 *   bucket: 'acme-vault-snapshots',
 *   bucketArn: 'arn:aws:s3:::acme-vault-snapshots',
 *   keyArn,
 *   folder: 'prod',
 *   region,
 *   roleName: 'prod-vault-snapshot',
 *   oidcProvider: cluster.oidcProvider,
 *   vaultImage: 'docker.io/hashicorp/vault:2.0.4',
 *   awsImage: 'public.ecr.aws/aws-cli/aws-cli:2.36.44',
 *   memoryMiB: 4096,
 * });
 */
export class SnapshotJob extends Construct {
  constructor(scope: Construct, id: string, props: SnapshotJobProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { namespace, bucketArn, keyArn, folder } = props;
    const identity = new WorkloadIdentity(this, 'Identity', {
      name: props.roleName,
      namespace,
      serviceAccount: snapshotJobName,
      method: { irsa: props.oidcProvider },
      policyStatements: [
        {
          Sid: 'AddSnapshots',
          Effect: 'Allow',
          Action: ['s3:PutObject', 's3:PutObjectTagging'],
          Resource: `${bucketArn}/${folder}/*`,
        },
        // S3 decrypts the parts of a multipart upload to assemble them.
        { Sid: 'EncryptThem', Effect: 'Allow', Action: ['kms:GenerateDataKey', 'kms:Decrypt'], Resource: keyArn },
      ],
    });
    const account = new ServiceAccountV1(this, 'ServiceAccount', {
      metadata: {
        name: snapshotJobName,
        namespace,
        annotations: { 'eks.amazonaws.com/role-arn': identity.roleArn },
      },
      automountServiceAccountToken: false,
    });
    // In addition to the rules for clients of Vault, the job needs S3, whose gateway endpoint has public addresses only.
    const upload = new NetworkPolicyV1(this, 'Egress', {
      metadata: { name: snapshotJobName, namespace },
      spec: {
        podSelector: { matchLabels: labels },
        policyTypes: ['Ingress', 'Egress'],
        egress: [
          {
            to: (props.httpsCidrs ?? ['0.0.0.0/0']).map((cidr) => ({ ipBlock: { cidr } })),
            ports: [{ port: '443', protocol: 'TCP' }],
          },
        ],
      },
    });
    const job = new CronJobV1(this, 'Resource', {
      metadata: { name: snapshotJobName, namespace },
      spec: {
        schedule: props.schedule,
        timezone: 'Etc/UTC',
        concurrencyPolicy: 'Forbid',
        // The job still runs if the control plane was unavailable at the scheduled time.
        startingDeadlineSeconds: 3600,
        successfulJobsHistoryLimit: 3,
        failedJobsHistoryLimit: 3,
        jobTemplate: {
          metadata: {},
          spec: {
            backoffLimit: 3,
            activeDeadlineSeconds: 1800,
            template: {
              metadata: {
                labels,
                // EKS gives the IAM role to every container that is not listed here.
                annotations: { 'eks.amazonaws.com/skip-containers': props.gitops ? 'save,objects' : 'save' },
              },
              spec: podSpec(props),
            },
          },
        },
      },
    });
    addDependency(job, identity, account, upload);
    if (!props.gitops) return;
    const { metadata } = new ClusterRoleV1(this, 'Role', {
      metadata: { name: snapshotJobName },
      rule: savedObjects.map(({ group, resource }) => ({ apiGroups: [group], resources: [resource], verbs: ['list'] })),
    });
    new ClusterRoleBindingV1(this, 'RoleBinding', {
      metadata: { name: snapshotJobName },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: metadata.name },
      subject: [{ kind: 'ServiceAccount', name: snapshotJobName, namespace }],
    });
  }
}

function podSpec(props: SnapshotJobProps) {
  const { namespace, memoryMiB } = props;
  const container = (name: string, image: string, script: string, env: Readonly<Record<string, string>>) => ({
    name,
    image,
    command: ['/bin/sh', '-euc'],
    args: [script],
    // Both programs need a writable home folder.
    env: Object.entries({ ...env, HOME: jobFolders.snapshot }).map(([key, value]) => ({ name: key, value })),
    securityContext: jobContainerSecurity,
    // The files in the memory volume count as memory of the container that wrote them.
    resources: { requests: { cpu: '50m', memory: `${memoryMiB}Mi` }, limits: { memory: `${memoryMiB + 256}Mi` } },
  });
  const snapshot = { name: 'snapshot', mountPath: jobFolders.snapshot };
  const objects = {
    ...container('objects', props.awsImage, objectsScript, {}),
    volumeMount: [snapshot, { name: 'kubernetes', mountPath: jobFolders.kubernetes, readOnly: true }],
  };
  const kubernetes = [{ serviceAccountToken: { path: 'token' } }, { configMap: [{ name: 'kube-root-ca.crt' }] }];
  return {
    serviceAccountName: snapshotJobName,
    automountServiceAccountToken: false,
    ...jobPod,
    initContainer: [
      {
        ...container('save', props.vaultImage, saveScript, {
          // The active node. The others would redirect the client to it.
          VAULT_ADDR: `https://${releaseName}-active.${namespace}.svc:8200`,
          VAULT_CACERT: `${jobFolders.vault}/ca.crt`,
        }),
        volumeMount: [snapshot, { name: 'vault', mountPath: jobFolders.vault, readOnly: true }],
      },
      ...(props.gitops ? [objects] : []),
    ],
    container: [
      {
        ...container('upload', props.awsImage, uploadScript, {
          AWS_REGION: props.region,
          AWS_STS_REGIONAL_ENDPOINTS: 'regional',
          BUCKET: props.bucket,
          FOLDER: props.folder,
        }),
        volumeMount: [snapshot],
      },
    ],
    volume: [
      { name: 'snapshot', emptyDir: { medium: 'Memory', sizeLimit: `${memoryMiB}Mi` } },
      { name: 'vault', projected: [{ sources: [tokenSource, caSource] }] },
      ...(props.gitops ? [{ name: 'kubernetes', projected: [{ sources: kubernetes }] }] : []),
    ],
  };
}

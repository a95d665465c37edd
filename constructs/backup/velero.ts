import { ClusterRoleBindingV1 } from '@cdktf/provider-kubernetes/lib/cluster-role-binding-v1';
import { ClusterRoleV1 } from '@cdktf/provider-kubernetes/lib/cluster-role-v1';
import { Construct } from 'constructs';
import { z } from 'zod';
import { type OidcProvider, WorkloadIdentity } from '../cluster/workload-identity';
import { bucketName, image, kmsKeyArn, namespace, oidcProvider, region, roleName, whole } from '../formats';
import { type LocatedChart, locatedChart } from '../platform/chart';
import { ChartRelease } from '../platform/chart-release';
import { CustomResources } from '../platform/custom-resources';
import { schedule } from '../platform/kinds/schedule';
import { checkProps, newId, type PropSchemas } from '../props';
import { addDependency } from '../terraform/construct-dependencies';

export interface VeleroProps {
  readonly chart: LocatedChart;
  /** Image of Velero's plugin for AWS. */
  readonly pluginImage: string;
  readonly namespace: string;
  /** Namespaces that are not saved. */
  readonly excludedNamespaces: readonly string[];
  readonly region: string;
  readonly bucket: string;
  /** KMS key that encrypts the bucket. */
  readonly keyArn: string;
  /** Days after which the bucket deletes a backup. Velero itself cannot. */
  readonly retentionDays: number;
  readonly oidcProvider: OidcProvider;
  /** Name of the IAM role that Velero gets. */
  readonly roleName: string;
}

const schema = z.strictObject({
  chart: locatedChart,
  pluginImage: image,
  namespace,
  excludedNamespaces: z.array(namespace),
  region,
  bucket: bucketName,
  keyArn: kmsKeyArn,
  retentionDays: whole(1, 3650, 'days'),
  oidcProvider,
  roleName,
} satisfies PropSchemas<VeleroProps>);

/** Name of the release, its service account and its ClusterRole. */
const name = 'velero';
/** Name of the schedule, and the beginning of the names of its backups. */
export const dailyBackup = 'daily';

/**
 * What is saved, by API group. Velero cannot read Secrets, so no backup can contain one. Pods come back with their Deployments.
 * To save the custom resources of another operator, add its group.
 */
const saved: Readonly<Record<string, readonly string[]>> = {
  '': [
    ...['configmaps', 'limitranges', 'namespaces', 'persistentvolumeclaims', 'persistentvolumes', 'resourcequotas'],
    ...['serviceaccounts', 'services'],
  ],
  apps: ['daemonsets', 'deployments', 'statefulsets'],
  autoscaling: ['horizontalpodautoscalers'],
  batch: ['cronjobs'],
  'cert-manager.io': ['certificates', 'issuers'],
  'monitoring.coreos.com': ['podmonitors', 'prometheusrules', 'servicemonitors'],
  'networking.k8s.io': ['ingresses', 'networkpolicies'],
  policy: ['poddisruptionbudgets'],
  'rbac.authorization.k8s.io': ['clusterrolebindings', 'clusterroles', 'rolebindings', 'roles'],
};

/** Without these, every backup fails: Velero looks up the pods of each volume, and the definition of each custom resource. */
const consulted = { '': ['pods'], 'apiextensions.k8s.io': ['customresourcedefinitions'] };

const securityContext = {
  runAsNonRoot: true,
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ['ALL'] },
};

/**
 * Velero, which saves the objects of the cluster every night. It saves no volumes.
 *
 * It can only read. A restore needs more: an administrator allows it until the restore is done (docs/operation/backup.md).
 *
 * @see https://velero.io/docs
 */
export class Velero extends Construct {
  constructor(scope: Construct, id: string, props: VeleroProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { namespace, region, bucket, keyArn, retentionDays } = props;
    const bucketArn = `arn:aws:s3:::${bucket}`;
    const identity = new WorkloadIdentity(this, 'Identity', {
      name: props.roleName,
      namespace,
      serviceAccount: name,
      method: { irsa: props.oidcProvider },
      policyStatements: [
        { Effect: 'Allow', Action: 's3:ListBucket', Resource: bucketArn },
        {
          Effect: 'Allow',
          Action: ['s3:GetObject', 's3:PutObject', 's3:AbortMultipartUpload', 's3:ListMultipartUploadParts'],
          Resource: `${bucketArn}/*`,
        },
        { Effect: 'Allow', Action: ['kms:Decrypt', 'kms:GenerateDataKey'], Resource: keyArn },
      ],
    });
    const role = new ClusterRoleV1(this, 'Role', {
      metadata: { name },
      rule: [...Object.entries(saved), ...Object.entries(consulted)].map(([group, resources]) => ({
        apiGroups: [group],
        resources: [...resources],
        verbs: ['get', 'list', 'watch'],
      })),
    });
    const access = new ClusterRoleBindingV1(this, 'Binding', {
      metadata: { name },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: role.metadata.name },
      subject: [{ kind: 'ServiceAccount', name, namespace }],
    });
    const release = new ChartRelease(this, 'Release', {
      chart: props.chart,
      name,
      namespace,
      values: {
        serviceAccount: { server: { name, annotations: { 'eks.amazonaws.com/role-arn': identity.roleArn } } },
        // The role of the chart is that of an administrator.
        rbac: { clusterAdministrator: false },
        credentials: { useSecret: false },
        podSecurityContext: { runAsUser: 65532, fsGroup: 65532, seccompProfile: { type: 'RuntimeDefault' } },
        containerSecurityContext: securityContext,
        resources: { requests: { cpu: '20m', memory: '128Mi' }, limits: { memory: '512Mi' } },
        initContainers: [
          {
            name: 'plugin',
            image: props.pluginImage,
            volumeMounts: [{ name: 'plugins', mountPath: '/target' }],
            securityContext,
            resources: { requests: { cpu: '10m', memory: '32Mi' }, limits: { memory: '64Mi' } },
          },
        ],
        configuration: {
          backupStorageLocation: [{ name: 'default', provider: 'aws', default: true, bucket, config: { region } }],
        },
        snapshotsEnabled: false,
        // A job with an image of its own.
        upgradeCRDs: false,
      },
    });
    addDependency(release, identity, access);
    const daily = new CustomResources(this, 'Schedule', {
      name: 'backup-schedule',
      namespace,
      resources: [
        schedule(dailyBackup, {
          schedule: '0 1 * * *',
          template: {
            excludedNamespaces: [...props.excludedNamespaces],
            includedResources: Object.entries(saved).flatMap(([group, resources]) =>
              resources.map((resource) => (group ? `${resource}.${group}` : resource)),
            ),
            snapshotVolumes: false,
            // Velero forgets a backup when it is no longer in the bucket. It cannot delete one that ends earlier.
            ttl: `${(retentionDays + 7) * 24}h`,
          },
        }),
      ],
    });
    addDependency(daily, release);
  }
}

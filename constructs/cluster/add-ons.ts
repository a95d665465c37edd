import { EksAddon } from '@cdktf/provider-aws/lib/eks-addon';
import type { ITerraformDependable } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import type { PolicyStatement } from '../aws/policy';
import { dependencies, tags, text } from '../formats';
import { checkProps, instanceOf, newId, type PropSchemas } from '../props';
import { Cluster } from './cluster';
import { VolumeKey } from './volume-key';
import { WorkloadIdentity } from './workload-identity';

const version = text(
  /^v\d+\.\d+\.\d+-eksbuild\.\d+$/,
  'the version of an EKS add-on. Write it as v1.22.4-eksbuild.3. List them with aws eks describe-addon-versions.',
);

export interface NodeAddOnsProps {
  /** Cluster that gets the add-ons. */
  readonly cluster: Cluster;
  /** Versions that EKS offers for the cluster's Kubernetes version. `aws eks describe-addon-versions` lists them. */
  readonly versions: Readonly<Record<'eks-pod-identity-agent' | 'vpc-cni' | 'kube-proxy', string>>;
}

const nodeAddOnsSchema = z
  .strictObject({
    cluster: instanceOf(Cluster, 'a Cluster'),
    versions: z.object({ 'eks-pod-identity-agent': version, 'vpc-cni': version, 'kube-proxy': version }),
  } satisfies PropSchemas<NodeAddOnsProps>)
  .refine(({ cluster, versions }) => cluster.hasMinorOf(versions['kube-proxy'].replace('v', '')), {
    path: ['versions', 'kube-proxy'],
    error: ({ input }) => {
      const { cluster, versions } = input as NodeAddOnsProps;
      return `'${versions['kube-proxy']}' does not fit Kubernetes ${cluster.kubernetesVersion}. Use the same minor version.`;
    },
  });

/**
 * The add-ons that a node needs to become Ready. EKS installs them before there are nodes.
 *
 * @example
 * const versions = { 'vpc-cni': 'v1.22.4-eksbuild.3', 'kube-proxy': 'v1.35.3-eksbuild.21', 'eks-pod-identity-agent': 'v1.3.10-eksbuild.3' };
 * const addOns = new NodeAddOns(scope, 'node-add-ons', { cluster, versions });
 */
export class NodeAddOns extends Construct {
  /** The add-ons, for `after` of a {@link NodeGroup}. */
  readonly ready: readonly ITerraformDependable[];

  constructor(scope: Construct, id: string, props: NodeAddOnsProps) {
    super(scope, newId(scope, id));
    checkProps(this, nodeAddOnsSchema, props);
    const { cluster, versions } = props;
    // IRSA, because Pod Identity needs an agent on the node, and the node's network cannot wait for it (terraform-aws-eks#3260).
    const identity = new WorkloadIdentity(this, 'vpc-cni-identity', {
      name: `${cluster.name}-vpc-cni`,
      namespace: 'kube-system',
      serviceAccount: 'aws-node',
      method: { irsa: cluster.oidcProvider },
      managedPolicyArns: ['arn:aws:iam::aws:policy/AmazonEKS_CNI_Policy'],
    });
    this.ready = [
      addOn(this, 'eks-pod-identity-agent', { cluster, version: versions['eks-pod-identity-agent'] }),
      addOn(this, 'vpc-cni', {
        cluster,
        version: versions['vpc-cni'],
        roleArn: identity.roleArn,
        // The add-on's schema requires strings. Without `enableNetworkPolicy`, NetworkPolicy objects have no effect.
        configuration: { enableNetworkPolicy: 'true', nodeAgent: { enablePolicyEventLogs: 'true' } },
        after: identity.ready,
      }),
      addOn(this, 'kube-proxy', { cluster, version: versions['kube-proxy'] }),
    ];
  }
}

export interface PodAddOnsProps {
  /** Cluster that gets the add-ons. */
  readonly cluster: Cluster;
  /** Versions that EKS offers for the cluster's Kubernetes version. `aws eks describe-addon-versions` lists them. */
  readonly versions: Readonly<Record<'coredns' | 'aws-ebs-csi-driver', string>>;
  /** Key that encrypts the volumes of pods. */
  readonly volumeKey: VolumeKey;
  /** Tags of the volumes. The provider's default tags do not reach them. */
  readonly tags: Readonly<Record<string, string>>;
  /** Node groups with room for these add-ons. Without a node, the add-ons never become active. */
  readonly after: readonly ITerraformDependable[];
}

const podAddOnsSchema = z.strictObject({
  cluster: instanceOf(Cluster, 'a Cluster'),
  versions: z.object({ coredns: version, 'aws-ebs-csi-driver': version }),
  volumeKey: instanceOf(VolumeKey, 'a VolumeKey'),
  tags,
  after: dependencies,
} satisfies PropSchemas<PodAddOnsProps>);

/**
 * The add-ons for pods: DNS, and volumes from EBS.
 *
 * @example
 * new PodAddOns(scope, 'pod-add-ons', {
 *   cluster,
 *   versions: { coredns: 'v1.13.2-eksbuild.21', 'aws-ebs-csi-driver': 'v1.66.0-eksbuild.1' },
 *   volumeKey: new VolumeKey(scope, 'volume-key', { accountId, alias: 'prod-volumes' }),
 *   tags: { owner: 'platform' },
 *   after: [], // `resource` of each node group
 * });
 */
export class PodAddOns extends Construct {
  constructor(scope: Construct, id: string, props: PodAddOnsProps) {
    super(scope, newId(scope, id));
    checkProps(this, podAddOnsSchema, props);
    const { cluster, versions, volumeKey, tags, after } = props;
    const identity = new WorkloadIdentity(this, 'aws-ebs-csi-driver-identity', {
      name: `${cluster.name}-ebs-csi`,
      namespace: 'kube-system',
      serviceAccount: 'ebs-csi-controller-sa',
      method: { podIdentity: { clusterName: cluster.resource.name } },
      managedPolicyArns: ['arn:aws:iam::aws:policy/service-role/AmazonEBSCSIDriverPolicy'],
      policyStatements: encryptedVolumes(volumeKey.arn),
    });
    addOn(this, 'coredns', { cluster, version: versions.coredns, after });
    addOn(this, 'aws-ebs-csi-driver', {
      cluster,
      version: versions['aws-ebs-csi-driver'],
      configuration: { controller: { extraVolumeTags: tags } },
      after: [...identity.ready, ...after],
    });
  }
}

interface AddOn {
  readonly cluster: Cluster;
  readonly version: string;
  /** Settings with the schema that `aws eks describe-addon-configuration` prints. @default - the defaults of the add-on */
  readonly configuration?: object;
  /** IAM role of the add-on's service account, by IRSA. @default - none */
  readonly roleArn?: string;
  /** Resources that the add-on needs beside the cluster. @default - none */
  readonly after?: readonly ITerraformDependable[];
}

/** Adds an add-on. An update overwrites manual changes of the fields that EKS manages. */
function addOn(scope: Construct, name: string, { cluster, version, configuration, roleArn, after }: AddOn): EksAddon {
  return new EksAddon(scope, name, {
    clusterName: cluster.resource.name,
    addonName: name,
    addonVersion: version,
    resolveConflictsOnUpdate: 'OVERWRITE',
    ...(configuration && { configurationValues: JSON.stringify(configuration) }),
    ...(roleArn && { serviceAccountRoleArn: roleArn }),
    ...(after && { dependsOn: [...after] }),
  });
}

/** @see https://docs.aws.amazon.com/eks/latest/userguide/ebs-csi.html */
function encryptedVolumes(keyArn: string): PolicyStatement[] {
  return [
    {
      Sid: 'EncryptVolumes',
      Effect: 'Allow',
      Action: ['kms:Encrypt', 'kms:Decrypt', 'kms:ReEncrypt*', 'kms:GenerateDataKey*', 'kms:DescribeKey'],
      Resource: keyArn,
    },
    {
      Sid: 'GrantToVolumes',
      Effect: 'Allow',
      Action: ['kms:CreateGrant', 'kms:ListGrants', 'kms:RevokeGrant'],
      Resource: keyArn,
      Condition: { Bool: { 'kms:GrantIsForAWSResource': 'true' } },
    },
  ];
}

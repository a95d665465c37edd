import { EksNodeGroup } from '@cdktf/provider-aws/lib/eks-node-group';
import { LaunchTemplate } from '@cdktf/provider-aws/lib/launch-template';
import { type ITerraformDependable, Token } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { dependencies, list, subnetId, tags, text, whole } from '../formats';
import { checkProps, instanceOf, newId, type PropSchemas } from '../props';
import { isGraviton, oneArchitecture } from './architecture';
import { Cluster } from './cluster';
import { NodeRole } from './node-role';
import { VolumeKey } from './volume-key';

export interface NodeGroupProps {
  /** Cluster that the nodes join. */
  readonly cluster: Cluster;
  /** Name of the group. It is unique in the cluster. */
  readonly name: string;
  /** Release of the EKS image, for example `1.35.8-20260930`. Its minor version is the cluster's. */
  readonly imageRelease: string;
  /** IAM role of the nodes. */
  readonly role: NodeRole;
  /** Key that encrypts their disks. */
  readonly volumeKey: VolumeKey;
  /** Subnets of the nodes. With one subnet, the group stays in one zone. */
  readonly subnetIds: readonly string[];
  /** Instance types in order of preference: all Graviton, or all x86-64. They decide the image. A CDKTF token counts as x86-64. */
  readonly instanceTypes: readonly string[];
  /**
   * Number of nodes. Leave out `desired` if an autoscaler sets it: the group then starts with `min`. To raise `min` above the present number,
   * scale the group first, because EKS refuses a minimum above it.
   */
  readonly nodes: {
    /** Lowest number, 0 or more. */
    readonly min: number;
    /** Fixed number, from `min` to `max`. @default - an autoscaler sets it */
    readonly desired?: number;
    /** Highest number, 1 to 450. */
    readonly max: number;
  };
  /** Size of each node's disk, 20 to 16384. */
  readonly diskGiB: number;
  /**
   * Workload that has the group for itself. Every node gets the label `dedicated` with this value, and a taint that repels all pods
   * without a toleration for it.
   *
   * @default - every pod can run here
   */
  readonly dedicatedTo?: string;
  /** Tags of instances and their disks. The provider's default tags do not reach them. A change replaces every node. */
  readonly tags: Readonly<Record<string, string>>;
  /** Resources that nodes need to become Ready. */
  readonly after: readonly ITerraformDependable[];
}

const instanceType = text(/^[a-z][a-z\d-]*\d[a-z\d-]*\.[a-z\d-]+$/, 'an instance type. Write it as m6i.large.').refine(
  (type) => !type.startsWith('a1.'),
  { error: ({ input }) => `Amazon Linux 2023 does not run on ${input}. Use a later Graviton type, such as m7g.large.` },
);

const schema = z
  .strictObject({
    cluster: instanceOf(Cluster, 'a Cluster'),
    name: text(
      /^[A-Za-z\d][\w-]{0,35}$/,
      'the name of a node group. Use 1 to 36 letters, digits, - or _, and begin with a letter or digit.',
    ),
    imageRelease: text(/^1\.\d+\.\d+-\d{8}$/, 'the release of an EKS image. Write it as 1.35.8-20260930.'),
    role: instanceOf(NodeRole, 'a NodeRole'),
    volumeKey: instanceOf(VolumeKey, 'a VolumeKey'),
    subnetIds: list(subnetId, 1),
    instanceTypes: list(instanceType, 1).max(20).superRefine(oneArchitecture),
    nodes: z
      .strictObject({ min: whole(0, 450), desired: whole(0, 450).exactOptional(), max: whole(1, 450) })
      .refine((nodes) => Object.values(nodes).some(Token.isUnresolved) || inOrder(nodes), {
        error: ({ input }) => {
          const { min, max, desired = min } = input as NodeGroupProps['nodes'];
          return `desired (${desired}) is not between min (${min}) and max (${max}).`;
        },
      }),
    diskGiB: whole(20, 16384, 'GiB'),
    dedicatedTo: text(
      /^[A-Za-z\d]([\w.-]{0,61}[A-Za-z\d])?$/,
      'the value of a Kubernetes label. Use 1 to 63 letters, digits, - _ or ., with a letter or digit at both ends.',
    ).exactOptional(),
    tags,
    after: dependencies,
  } satisfies PropSchemas<NodeGroupProps>)
  .refine(({ cluster, imageRelease }) => cluster.hasMinorOf(imageRelease), {
    path: ['imageRelease'],
    error: ({ input }) => {
      const { cluster, imageRelease } = input as NodeGroupProps;
      return `${imageRelease} does not fit Kubernetes ${cluster.kubernetesVersion}. Use a release with the same minor version.`;
    },
  });

function inOrder({ min, max, desired = min }: NodeGroupProps['nodes']): boolean {
  return min <= desired && desired <= max;
}

/**
 * A managed node group with Amazon Linux 2023, encrypted disks and no SSH. Pods cannot reach the metadata service.
 *
 * A new image release replaces a third of the nodes at a time. Where EKS cannot change a group in place, as with instance types and
 * subnets, Terraform creates the new group before it drains the old one.
 *
 * @example
 * new NodeGroup(scope, 'general', {
 *   cluster,
 *   name: 'general',
 *   imageRelease: '1.35.8-20260930',
 *   role: new NodeRole(scope, 'node-role', 'prod-node'),
 *   volumeKey: new VolumeKey(scope, 'volume-key', { accountId, alias: 'prod-volumes' }),
 *   subnetIds: Object.values(network.privateSubnetIds),
 *   instanceTypes: ['m6i.large'],
 *   nodes: { min: 2, max: 6 },
 *   diskGiB: 50,
 *   tags: { owner: 'platform' },
 *   after: [], // `ready` of NodeAddOns
 * });
 */
export class NodeGroup extends Construct {
  /** The Terraform resource, for `after` of {@link PodAddOns}. */
  readonly resource: EksNodeGroup;

  constructor(scope: Construct, id: string, props: NodeGroupProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { cluster, name, role, nodes, dedicatedTo } = props;
    const template = this.launchTemplate(props);
    this.resource = new EksNodeGroup(this, 'Resource', {
      clusterName: cluster.resource.name,
      nodeGroupNamePrefix: `${name}-`,
      nodeRoleArn: role.arn,
      version: cluster.resource.version,
      amiType: props.instanceTypes.some(isGraviton) ? 'AL2023_ARM_64_STANDARD' : 'AL2023_x86_64_STANDARD',
      releaseVersion: props.imageRelease,
      instanceTypes: [...props.instanceTypes],
      subnetIds: [...props.subnetIds],
      launchTemplate: { id: template.id, version: Token.asString(template.latestVersion) },
      scalingConfig: { minSize: nodes.min, desiredSize: nodes.desired ?? nodes.min, maxSize: nodes.max },
      updateConfig: { maxUnavailablePercentage: 33 },
      nodeRepairConfig: { enabled: true },
      ...(dedicatedTo && {
        labels: { dedicated: dedicatedTo },
        taint: [{ key: 'dedicated', value: dedicatedTo, effect: 'NO_SCHEDULE' }],
      }),
      dependsOn: [...role.ready, ...props.after],
      lifecycle: {
        createBeforeDestroy: true,
        ...(nodes.desired === undefined && { ignoreChanges: ['scaling_config[0].desired_size'] }),
      },
    });
  }

  private launchTemplate({ cluster, name, volumeKey, diskGiB, tags }: NodeGroupProps): LaunchTemplate {
    const fullName = `${cluster.name}-${name}`;
    return new LaunchTemplate(this, 'Template', {
      name: fullName,
      tags: { Name: fullName },
      metadataOptions: { httpEndpoint: 'enabled', httpTokens: 'required', httpPutResponseHopLimit: 1 },
      blockDeviceMappings: [
        {
          deviceName: '/dev/xvda',
          ebs: {
            volumeType: 'gp3',
            volumeSize: diskGiB,
            encrypted: 'true',
            kmsKeyId: volumeKey.arn,
            deleteOnTermination: 'true',
          },
        },
      ],
      tagSpecifications: ['instance', 'volume'].map((resourceType) => ({
        resourceType,
        tags: { ...tags, Name: fullName },
      })),
    });
  }
}

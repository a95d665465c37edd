import { z } from 'zod';
import { oneArchitecture } from '../../constructs/cluster/architecture';
import { listed, shown } from '../../constructs/explain';
import { cidr, namespace, roleArn } from '../../constructs/formats';
import { isWithin } from '../../constructs/network/cidr';
import { kubernetesVersions } from '../versions';
import { distinct, keyName, publicCidrs } from './formats';
import { instanceType } from './instance-types';

const nodeGroup = z
  .strictObject({
    /** EC2 instance types in order of preference: all x86-64, such as `m6i.large`, or all Graviton, such as `m7g.large`. */
    instanceTypes: distinct(instanceType).min(1).superRefine(oneArchitecture),
    /** Lowest number of nodes, 0 or more. At least one group needs a node. */
    min: z.int().min(0),
    /** Fixed number of nodes. @default - the Cluster Autoscaler sets it, between `min` and `max` */
    desired: z.int().min(0).exactOptional(),
    /** Highest number of nodes, 1 to 450. */
    max: z.int().min(1).max(450),
    /**
     * Whether each zone gets a group of its own, with its share of `min`, `desired` and `max`. A pod with a volume then always gets a node in
     * the volume's zone. To change this, add a group of another name first. @default false
     */
    perZone: z.boolean().default(false),
    /** Size of each node's disk, 20 to 16384. @default 50 */
    diskGiB: z.int().min(20).max(16_384).default(50),
  })
  .superRefine(({ min, max, desired = min }, { addIssue }) => {
    if (min <= desired && desired <= max) return;
    addIssue({
      code: 'custom',
      path: ['desired'],
      message: `${desired} is not between min (${min}) and max (${max}).`,
    });
  });

export const cluster = z.strictObject({
  /** Version of Kubernetes. Raise it by one minor version at a time. @default '1.35' */
  kubernetesVersion: z
    .enum(kubernetesVersions, {
      error: ({ input }) =>
        `${shown(input)} is not a Kubernetes version that Strongroom is tested with. Use ${listed(kubernetesVersions)}.`,
    })
    .default('1.35'),
  /**
   * Up to 40 public ranges that may reach the API server, each /16 or smaller. Production allows none.
   *
   * @default - none: the API server has no public endpoint
   */
  publicAccessCidrs: publicCidrs
    .max(40)
    .refine((blocks) => !blocks.some(isWide), {
      error: ({ input }) =>
        `${(input as string[]).find(isWide)} opens the API server to too many addresses. Name those of your network, /16 or smaller.`,
    })
    .default([]),
  /** Private range for the addresses of Kubernetes Services, /12 to /24, outside the VPCs of all environments. @default '172.20.0.0/16' */
  serviceCidr: cidr
    .refine(
      (block) =>
        ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16'].some((range) => isWithin(block, range)) &&
        /\/(1[2-9]|2[0-4])$/.test(block),
      {
        error: ({ input }) =>
          `EKS does not accept ${input}. Use /12 to /24 in 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16.`,
      },
    )
    .default('172.20.0.0/16'),
  /** ARNs of the IAM roles that administer the cluster. @default - the role `roles.clusterAdmin` */
  adminRoleArns: distinct(roleArn).min(1).optional(),
  /**
   * Node groups for everything but Vault, by a name such as `general`. Each spreads over all zones.
   *
   * @default - **required** in a cluster that the environment creates
   */
  nodeGroups: z
    .record(
      keyName(
        /^(?!vault-)[a-z]([a-z0-9-]{0,28}[a-z0-9])?$/,
        'a name for a node group. Use up to 30 lower-case letters, digits and -, not starting with vault-.',
      ),
      nodeGroup,
    )
    .default({}),
  /**
   * Namespaces of your own agents that run on every node. Their pods can access the host, also on Vault's nodes, so whoever creates pods there can
   * read all secrets. `kube-system`, `vault` and the namespaces of Strongroom's agents are always included.
   *
   * @default - none
   */
  nodeAgentNamespaces: distinct(
    namespace.refine((name) => !['default', 'kube-system', 'vault'].includes(name), {
      error: ({ input }) =>
        input === 'default'
          ? "'default' is open to many people and programs. Use a namespace of the agent's own."
          : `'${input}' is always included. Remove it.`,
    }),
  ).default([]),
});

/** Larger than the network of a company usually is. */
function isWide(block: string): boolean {
  return Number(block.split('/')[1]) < 16;
}

import { isOlder } from '../../config/compare-versions';
import type { Environment } from '../../config/environment';
import { generalGroupsOf } from '../../config/node-groups';
import { versionsOf } from '../../config/versions-of';
import { stackName } from '../../constructs/monitoring/names';
import { nameOf, platform } from '../../stacks/names';
import { type FixedField, isSetOrRemoved, relocate } from './fixed-field';

const minorOf = (version: unknown) => Number(String(version).split('.')[1]);

/** The lowest and the highest number of nodes that each group can have. */
type Sizes = Readonly<Record<string, readonly [number, number]>>;

const nodeGroups = {
  name: 'cluster.nodeGroups',
  stack: 'cluster',
  value: (environment: Environment) =>
    Object.fromEntries(
      generalGroupsOf(environment).map(({ name, nodes: { min, max, desired } }) => [
        name,
        [desired ?? min, desired ?? max],
      ]),
    ),
};

/** The autoscaled groups whose present size can be outside their new limits. */
function narrowed(environment: Environment, before: unknown) {
  return generalGroupsOf(environment).filter(({ name, nodes: { min, max, desired } }) => {
    const [lowest = min, highest = max] = new Map(Object.entries(before as Sizes)).get(name) ?? [];
    return desired === undefined && (lowest < min || highest > max);
  });
}

const metrics = {
  name: 'monitoring.storageGiB',
  stack: 'monitoring',
  value: ({ monitoring }: Environment) => (monitoring ? monitoring.storageGiB : undefined),
};
const kubectl = `kubectl -n ${platform.monitoringNamespace}`;
const claim = `prometheus-${stackName}-db-prometheus-${stackName}-0`;

/** Fields whose changes EKS or Kubernetes would refuse. */
export const clusterFields: readonly FixedField[] = [
  {
    name: 'network.availabilityZones',
    stack: 'cluster',
    value: ({ network }) => [...network.availabilityZones],
    why: 'EKS cannot change the zones of a cluster, and their order decides the ranges of the subnets.',
    steps: relocate,
  },
  {
    name: 'cluster.serviceCidr',
    stack: 'cluster',
    value: ({ cluster }) => cluster.serviceCidr,
    why: 'Terraform would replace the cluster, with Vault in it.',
    steps: relocate,
  },
  {
    name: 'cluster.kubernetesVersion',
    stack: 'cluster',
    value: ({ cluster }) => cluster.kubernetesVersion,
    allows: (before, now) => minorOf(now) - minorOf(before) === 1,
    why: 'An apply can raise it by one minor version, and cannot lower it.',
    steps: ({ cluster: { kubernetesVersion: now } }, before) =>
      isOlder(String(now), String(before))
        ? [
            'Restore the value.',
            'Or, within 7 days of the upgrade, roll back the nodes, the add-ons and the cluster in EKS first: https://docs.aws.amazon.com/eks/latest/userguide/rollback-cluster.html',
          ]
        : [
            `Apply '1.${minorOf(before) + 1}' first. If this Strongroom no longer offers it, use an earlier one for that.`,
          ],
  },
  {
    name: 'versions.nodeImage',
    stack: 'cluster',
    value: (environment) => versionsOf(environment).kubernetes.nodeImage,
    // Another row refuses an older Kubernetes.
    allows: (before, now) => minorOf(now) !== minorOf(before) || !isOlder(String(now), String(before)),
    why: 'EKS cannot move a node group to an older image.',
    steps: (_, before) => [`Set versions.nodeImage to '${before}', or to a newer release.`],
  },
  {
    ...nodeGroups,
    allows: (before, now) => Object.keys(before as object).some((name) => Object.hasOwn(now as object, name)),
    why: 'No group stays, so Terraform would delete the old nodes before the new ones are ready.',
    steps: () => ['Restore the old group, and add the new one with another name. Apply.', 'Remove the old group.'],
  },
  {
    ...nodeGroups,
    allows: (before, _, environment) => narrowed(environment, before).length === 0,
    why: 'The autoscaler sets the number of nodes, and EKS refuses limits that exclude the present number.',
    steps: (environment, before) => {
      const cluster = `--cluster-name ${nameOf(environment)}`;
      return [
        `Find the full names of the groups: aws eks list-nodegroups ${cluster}`,
        ...narrowed(environment, before).map(
          ({ name, nodes: { min, max } }) =>
            `If ${name} has fewer than ${min} or more than ${max} nodes, scale it: aws eks update-nodegroup-config ${cluster} --nodegroup-name <name> --scaling-config minSize=${min},maxSize=${max},desiredSize=<nodes>`,
        ),
      ];
    },
  },
  {
    name: 'ingress',
    value: ({ ingress }) => ingress !== undefined,
    allows: (_, now) => now === true,
    why: 'Without their controller, the public load balancers would stay, and nobody could delete their Ingresses.',
    steps: () => ['Delete the Ingresses of the class public first. List them: kubectl get ingress --all-namespaces'],
  },
  {
    ...metrics,
    allows: (before, now) => isSetOrRemoved(before, now) || Number(now) < Number(before),
    why: 'The volume of Prometheus would keep its size, and Prometheus would fill it.',
    steps: (environment) => [
      `As an administrator of the cluster, grow it first: ${kubectl} patch pvc ${claim} -p '{"spec":{"resources":{"requests":{"storage":"${metrics.value(environment)}Gi"}}}}'`,
    ],
  },
  {
    ...metrics,
    allows: (before, now) => isSetOrRemoved(before, now) || Number(now) > Number(before),
    why: 'A volume cannot shrink, and a new one has no metrics.',
    steps: () => [
      'Approve the change, and apply it.',
      `As an administrator of the cluster, replace the volume: ${kubectl} delete pvc/${claim} pod/prometheus-${stackName}-0`,
      'Delete the old EBS volume, which AWS keeps.',
    ],
  },
];

import type { Environment } from '../config/environment';
import type { Deployment } from '../constructs/delivery/deployment';
import { podsPerCore } from '../constructs/platform/restricted-namespace';
import { refuse } from '../constructs/props';
import { allowedImages } from './admission-stack';

type Resources = Deployment['containers'][number]['resources'];

/** What a container takes from each quota of its namespace. */
const usage = {
  cpu: ({ requests }: Resources) => Number.parseInt(requests.cpu, 10) / 1000,
  memoryGiB: ({ limits }: Resources) => Number.parseInt(limits.memory, 10) / 1024,
};

/** @throws Error for pods that the cluster would refuse. The apply would succeed, because it does not wait for them. */
export function checkPods(environment: Environment, deployments: readonly Deployment[]): void {
  for (const one of deployments) {
    const neighbours = deployments.filter(({ workload }) => workload.namespace === one.workload.namespace);
    refuse(one, [...unapprovedImages(environment, one), ...exceededQuotas(environment, one, neighbours)]);
  }
}

function unapprovedImages(environment: Environment, { containers }: Deployment): readonly string[] {
  if (environment.admission.enforcement !== 'deny') return [];
  const folders = allowedImages(environment).map((pattern) => pattern.slice(0, -1));
  return containers
    .filter(({ image }) => image && !folders.some((folder) => image.startsWith(folder)))
    .map(
      ({ image }) =>
        `The cluster would refuse the image '${image}'. Add its registry to admission.registries in environments/${environment.name}.ts.`,
    );
}

/** An update needs room for one more pod. @param neighbours All Deployments of the namespace. */
function exceededQuotas(
  { name, namespaces }: Environment,
  updated: Deployment,
  neighbours: readonly Deployment[],
): readonly string[] {
  const { namespace } = updated.workload;
  const pods = neighbours.reduce((sum, { replicas }) => sum + replicas, 1);
  return (['cpu', 'memoryGiB'] as const).flatMap((quota) => {
    const ofPod = ({ containers }: Deployment) =>
      containers.reduce((sum, { resources }) => sum + usage[quota](resources), 0);
    const used = Number(neighbours.reduce((sum, one) => sum + one.replicas * ofPod(one), ofPod(updated)).toFixed(3));
    const needed = quota === 'cpu' ? Math.max(used, pods / podsPerCore) : used;
    if (needed <= namespaces[namespace]![quota]) return [];
    return `During an update, its pods do not fit into their namespace. Set namespaces.${namespace}.${quota} to at least ${Math.ceil(needed)} in environments/${name}.ts.`;
  });
}

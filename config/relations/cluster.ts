import type { Environment } from '../environment';
import { knownProblem } from '../versions';
import { versionsOf } from '../versions-of';
import type { Mistake } from './mistake';

export function* clusterMistakes(environment: Environment): Iterable<Mistake> {
  const { cluster, production } = environment;
  const { kubernetesVersion, publicAccessCidrs } = cluster;
  const problem = knownProblem(kubernetesVersion, versionsOf(environment).kubernetes);
  if (problem) yield ['versions', problem];
  if (!Object.values(cluster.nodeGroups).some(({ min, desired = min }) => desired > 0)) {
    yield [
      'cluster.nodeGroups',
      'No group has a node, but CoreDNS needs one. Set desired or min of a group to 1 or more.',
    ];
  }
  if (production && publicAccessCidrs.length > 0) {
    yield [
      'cluster.publicAccessCidrs',
      `${publicAccessCidrs.join(', ')} could reach the API server. Production has no public endpoint: remove them.`,
    ];
  }
}

import { hasAssumed } from '../toolkit/clients/aws';

/** A member of one of the collections of EKS, such as an add-on. */
export type EksMember = Record<string, unknown>;

/** User of a cluster. */
export interface KubernetesUser {
  readonly username: string;
  readonly groups: readonly string[];
}

const ADMIN_POLICY = 'arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy';

/**
 * Returns the user that the access entry of a role stands for. A role with the cluster administrator policy is in the group `system:masters`.
 *
 * @param kept Members of EKS, by their path as JSON: `["prod","access-entries","arn:…"]`.
 * @param caller ARN that STS reports: `arn:aws:sts::123456789012:assumed-role/<role, without path>/<session>`.
 * @returns undefined if the role has no access entry
 */
export function userOf(kept: ReadonlyMap<string, EksMember>, caller: string): KubernetesUser | undefined {
  const members = [...kept].map(([path, member]) => ({ path: JSON.parse(path) as readonly string[], member }));
  const entry = members.find(
    ({ path }) => path.length === 3 && path[1] === 'access-entries' && hasAssumed(caller, path[2]!),
  );
  if (!entry) return undefined;
  const administers = members.some(
    ({ path }) => path.at(-1) === ADMIN_POLICY && entry.path.every((segment, index) => segment === path[index]),
  );
  const { username, kubernetesGroups } = entry.member;
  return {
    username: String(username),
    groups: [...(kubernetesGroups as readonly string[]), ...(administers ? ['system:masters'] : [])],
  };
}

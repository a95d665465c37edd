import type { Environment } from '../../../config/environment';
import { argoCd } from '../../../constructs/platform/argo-cd';
import { UserError } from '../../../constructs/user-error';
import { blocks } from '../../../synth/terraform-json';
import { findCluster, logInToCluster } from '../../clients/kubectl';
import type { Target } from '../../context';
import { counted } from '../../text';
import type { Deployed } from './kept';

const isAws = (address: string) => address.startsWith('aws_');
const isInCluster = (address: string) => /^(helm|kubernetes)_/.test(address);

/**
 * Returns which resources `destroy` deletes, by their address. It only forgets the others: they end with the cluster and with Vault, or they
 * are in an existing Vault. An existing cluster stays, so the objects in it must be deleted.
 *
 * @throws UserError if the caller cannot delete them.
 */
export async function deletedResources(
  target: Target,
  deployed: readonly Deployed[],
): Promise<(address: string) => boolean> {
  const { cluster } = target.environment.existing;
  const hasObjects = deployed.some(({ addresses }) => addresses.some(isInCluster));
  if (!cluster || !hasObjects || !(await findCluster(target))) return isAws;
  await logInToCluster(target)
    .then((kubectl) => kubectl.run('auth', 'can-i', 'delete', 'namespaces', '--request-timeout=10s'))
    .catch((error: Error) => {
      throw new UserError(
        `Nothing was destroyed. The objects of '${target.environment.name}' must be deleted from the cluster ${cluster.name}, so run this as its administrator, on a machine that reaches it.\n${error.message}`,
      );
    });
  return (address) => isAws(address) || isInCluster(address);
}

/** Deletes objects that only a controller of this stack can let go, while it still runs. Otherwise, their namespaces would never end. */
export async function releaseObjects(target: Target, { stack, addresses }: Deployed): Promise<void> {
  const { environment } = target;
  if (!environment.existing.cluster || !addresses.some(isInCluster) || !(await findCluster(target))) return;
  const namespaces = stack
    .resources('kubernetes_namespace_v1')
    .filter(({ address }) => addresses.includes(address))
    .map(({ config }) => String(blocks(config['metadata'])[0]?.['name']));
  const hasArgoCd = stack
    .resources('helm_release')
    .some(({ address, config }) => addresses.includes(address) && config['name'] === argoCd);
  if (namespaces.length === 0 && !hasArgoCd) return;
  const kubectl = await logInToCluster(target);
  if (hasArgoCd) await kubectl.run('delete', 'applications.argoproj.io', '--all', '--namespace', argoCd);
  // Each has a load balancer.
  for (const name of namespaces) await kubectl.run('delete', 'ingresses', '--all', '--namespace', name);
}

/** What stays in an existing cluster and in an existing Vault. */
export function* keptInExistingParts(
  { existing }: Environment,
  deployed: readonly Deployed[],
): Iterable<readonly [until: string, what: string]> {
  const addresses = deployed.flatMap((one) => one.addresses);
  if (existing.cluster && addresses.some(isInCluster)) {
    yield [
      'its owner deletes it',
      `the cluster ${existing.cluster.name}, with the kinds that charts defined, and released volumes`,
    ];
  }
  const inVault = addresses.filter((address) => address.startsWith('vault_')).length;
  if (existing.vault && inVault > 0) {
    yield [
      'you delete them',
      `${counted(inVault, 'object')} in ${existing.vault.address}: all secrets, and the logins of CI at auth/strongroom-*`,
    ];
  }
}

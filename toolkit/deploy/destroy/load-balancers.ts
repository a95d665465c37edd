import { UserError } from '../../../constructs/user-error';
import { blocks } from '../../../synth/terraform-json';
import { findCluster, kubectlOf } from '../../clients/kubectl';
import type { Target } from '../../context';
import type { Deployed } from './kept';

/** The controller in the cluster deletes them. Without it, they would keep the VPC from being deleted. */
export function deleteLoadBalancers(target: Target, deployed: Deployed): Promise<void> {
  return forEachService(target, deployed, 'delete');
}

/** @throws UserError if the stacks have a load balancer, and its Service cannot be reached from here. */
export async function refuseWithoutCluster(target: Target, deployed: readonly Deployed[]): Promise<void> {
  for (const one of deployed) {
    await forEachService(target, one, 'get', '--request-timeout=10s').catch((error: Error) => {
      throw new UserError(
        `Nothing was destroyed. Only the cluster can delete Vault's load balancer, so run this on a machine that reaches the cluster.\n${error.message}`,
      );
    });
  }
}

/** Runs `kubectl` for each Service with a load balancer in the state of a stack, if the cluster still exists. */
async function forEachService(
  target: Target,
  { stack, addresses }: Deployed,
  verb: 'get' | 'delete',
  ...options: readonly string[]
): Promise<void> {
  const services = stack
    .resources('kubernetes_service_v1')
    .filter(
      ({ address, config }) => addresses.includes(address) && blocks(config['spec'])[0]?.['type'] === 'LoadBalancer',
    );
  if (services.length === 0 || !(await findCluster(target))) return;
  const kubectl = await kubectlOf(target);
  for (const { config } of services) {
    const [{ name, namespace } = {}] = blocks(config['metadata']);
    await kubectl.run(
      verb,
      'service',
      String(name),
      '--namespace',
      String(namespace),
      '--ignore-not-found',
      ...options,
    );
  }
}

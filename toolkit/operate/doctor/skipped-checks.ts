import type { Environment } from '../../../config/environment';
import { createsCluster, hasCluster } from '../../../config/parts';

/** Checks of Vault's servers, and those that expect nothing in Vault but what the program declares. */
const ofOwnVault = [
  ...['seal-key', 'seal-key-replica', 'recovery-share-copies', 'nodes', 'raft', 'vault-version', 'drain'],
  ...['audit-logs', 'certificate', 'snapshot', 'snapshot-copy', 'tokens', 'leases'],
  ...['seal', 'audit', 'tls', 'shares', 'policies', 'logins', 'rotation', 'secrets', 'authority'],
];
const ofCreatedCluster = ['add-ons', 'instance-types', 'vcpus', 'addresses'];
const ofAnyCluster = ['cluster', 'volumes', 'releases', 'routes', ...ofCreatedCluster];

/** Returns why a check of `doctor`, `preflight` or `verify` does not apply to an environment, if it does not. */
export function whySkipped(id: string, environment: Environment): string | undefined {
  if (environment.existing.vault && ofOwnVault.includes(id)) return 'the existing Vault belongs to its owner';
  if (!hasCluster(environment) && ofAnyCluster.includes(id)) return 'the environment has no cluster';
  if (!createsCluster(environment) && ofCreatedCluster.includes(id)) return 'the existing cluster belongs to its owner';
  return undefined;
}

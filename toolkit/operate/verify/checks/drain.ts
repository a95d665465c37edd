import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { platform } from '../../../../stacks/names';
import type { KubernetesObject } from '../../../clients/kubectl';
import { restoreRelease } from '../../release-drift';
import type { SecurityTest } from '../test-cluster';

type Pod = KubernetesObject & { readonly spec: { readonly nodeName: string } };
type Budget = { readonly status: { readonly expectedPods: number; readonly desiredHealthy: number } };

/** A dry run. An evicted pod of Vault would come back in the version that was just deployed, without the snapshot of `strongroom roll`. */
export const drain: SecurityTest = {
  id: 'drain',
  why: 'AWS drains nodes to replace them. Vault must keep a leader meanwhile.',
  run: async ({ kubectl, environment: { name, production, seal, vault } }) => {
    const list = async <T>(...what: readonly string[]) =>
      (await kubectl.get<{ readonly items: readonly T[] }>(...what, '-n', platform.vaultNamespace)).items;
    const pods = await list<Pod>('pods', '-l', 'component=server');
    if (pods.length > 0 && pods.every(({ metadata }) => metadata.labels?.['vault-initialized'] === 'false')) {
      if (seal.replicaOf) return ok('Vault is empty, and waits for a failover');
      const fix = `if it is new, run: npx strongroom init ${name}; if it had data, follow docs/operation/disaster-recovery.md`;
      return (production ? failure : warning)('Vault is not initialized', fix);
    }
    const doctor = `run: npx strongroom doctor ${name}`;
    const node = pods.find(({ metadata }) => metadata.labels?.['vault-active'] === 'true')?.spec.nodeName;
    if (!node) return failure('Vault has no leader', doctor);
    const keepsQuorum = ({ status }: Budget) =>
      status.expectedPods === vault.nodes && status.desiredHealthy > vault.nodes / 2;
    if (!(await list<Budget>('poddisruptionbudgets')).some(keepsQuorum)) {
      return failure(
        'no disruption budget keeps a quorum of Vault',
        `deploy the stack ${name}-vault-server; ${restoreRelease}`,
      );
    }
    const options = ['--dry-run=server', '--ignore-daemonsets', '--delete-emptydir-data', '--timeout=20s'];
    return kubectl.run('drain', node, ...options).then(
      () => ok(`the disruption budget allows a drain of the leader's node ${node}`),
      (error: Error) => {
        if (!String(error.cause).includes('disruption budget')) throw error;
        return failure(`the disruption budget refuses a drain of ${node}: Vault cannot lose another pod`, doctor);
      },
    );
  },
};

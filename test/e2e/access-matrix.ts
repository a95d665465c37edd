import type { ListrTask } from 'listr2';
import { edgesOf } from '../../checks/access/edges';
import { mountsOf } from '../../checks/access/mounts';
import { policiesOf, principalsOf } from '../../checks/access/principals';
import { SUDO_PATHS } from '../../constructs/vault/acl/sudo-paths';
import { compareCapabilities } from './capabilities';
import { policiesInVault } from './policies-in-vault';
import type { Results } from './results';
import type { VaultRun } from './vault-run';

/** Compares the permissions of all principals in Vault with the access report. */
export function accessMatrix(run: VaultRun, results: Results): ListrTask {
  return results.check('every principal may do in Vault what the access matrix says, and nothing else', async (say) => {
    const { root, stacks } = run;
    const policies = await policiesInVault(root, stacks);
    const principals = principalsOf(stacks);
    const named = [...[...policiesOf(stacks).values()].flatMap(({ rules }) => rules), ...edgesOf(mountsOf(stacks))];
    const paths = new Set([...SUDO_PATHS, ...named.map(({ path }) => path)]);
    const comparisons = await compareCapabilities(root, principals, [...paths], say);
    run.count('answers of Vault about rights, compared with the access matrix', comparisons);
    return `${comparisons} answers for ${principals.length} principals of ${policies.size} policies and ${paths.size} path classes`;
  });
}

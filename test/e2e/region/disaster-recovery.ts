import { ok } from 'node:assert/strict';
import type { ListrTask } from 'listr2';
import { blocksOf } from '../../drills/disaster-recovery';
import { typeCommands } from '../../drills/type-commands';
import type { Results } from '../results';
import { until } from '../until';
import { untilHealthy } from './nodes';
import type { RegionRun } from './region-run';
import { valuesInVault } from './scans';
import { deployApplication } from './shell-pod';
import { whileWriting } from './writer';

/** The commands of docs/operation/disaster-recovery.md, on pods and volumes. */
export function disasterRecovery(run: RegionRun, results: Results): ListrTask[] {
  return [
    results.check('a node of Vault loses its volume: it gets a new one, and joins again', () =>
      whileWriting(run, async () => {
        const [emptying] = blocksOf('A node does not join after a restore', 1, 'sh pods');
        await typeCommands(emptying!, run.deployment.variables);
        await untilHealthy(run);
      }),
    ),
    results.check('failback: clients are blocked, a snapshot can be saved, and an apply admits them again', () =>
      blockClients(run),
    ),
  ];
}

async function blockClients(run: RegionRun): Promise<undefined> {
  const { deployment } = run;
  const name = 'failback-client';
  await deployApplication(run.region, { name, namespace: name });
  // Without the path, BusyBox's shell runs its own nc, which has no -z.
  const connect = 'if /bin/nc -z -w 3 vault-active.vault 8200; then echo open; else echo closed; fi';
  const untilPortIs = (expected: 'open' | 'closed') =>
    until(async () => {
      const state = (await run.kubectl('exec', '-n', name, `deploy/${name}`, '--', 'sh', '-c', connect)).trim();
      return state === expected || `Vault's port is ${state}`;
    });
  await untilPortIs('open');
  const [blocking] = blocksOf('Fail back to the original region', 1, 'sh pods');
  await typeCommands(blocking!, deployment.variables);
  try {
    await untilPortIs('closed');
    await untilHealthy(run);
    await saveSnapshot(run);
  } finally {
    await typeCommands('npx strongroom apply local vault-server --yes', deployment.variables);
  }
  await untilPortIs('open');
  await run.kubectl('delete', 'namespace', name);
}

/** Deletes the volumes of Vault's data, so scans must run before it. */
export function restoreIntoEmptyNodes(run: RegionRun, results: Results): ListrTask {
  return results.check('all nodes of Vault are emptied, and a snapshot restores all values', async () => {
    const { deployment } = run;
    const { nodes } = run.environment.vault;
    const { VAULT_TOKEN: _, ...withoutToken } = deployment.variables;
    const before = (await valuesInVault(run)).join();
    await saveSnapshot(run);
    // "Restore into empty nodes" has the same commands.
    const [emptying] = blocksOf('Fail back to the original region', 8);
    const resized = emptying!.replace('{0..4}', `{0..${nodes - 1}}`).replace('--replicas=5', `--replicas=${nodes}`);
    await typeCommands(resized, withoutToken);
    await until(() =>
      deployment
        .vault()
        .health()
        .then(() => true),
    );
    const [, restore] = blocksOf('The cluster is lost', 3, 'sh pods');
    await typeCommands(restore!.replace(/\bprod\b/g, 'local'), withoutToken, 'RESTORE\n');
    await untilHealthy(run);
    ok((await valuesInVault(run)).join() === before, 'Vault has other values');
    return undefined;
  });
}

async function saveSnapshot({ deployment }: RegionRun): Promise<void> {
  const VAULT_TOKEN = await deployment.logInAs('break-glass');
  await typeCommands('npx strongroom snapshot save local', { ...deployment.variables, VAULT_TOKEN });
}

import { join } from 'node:path';
import { AccountRun } from './account-run';
import { withRecordedCalls } from './aws-calls';
import { awsStacks } from './aws-stacks';
import { bootstrapping } from './bootstrap';
import { findTools, startServers, startVault } from './bring-up';
import { type CeremonyDrills, ceremonyDrills } from './ceremony';
import { endPlatform } from './end';
import { findNoSecret } from './leaks';
import { pipelines } from './pipelines';
import { type Results, Skip } from './results';
import { rootByHolders } from './root-holders';
import { shareRotation } from './share-rotation';
import { printSummary } from './summary';
import { VaultSteps } from './vault-steps';

/** The stacks of AWS, and the operation of Vault. Its servers are processes. */
export async function checkAccount(results: Results): Promise<void> {
  const run = await AccountRun.create();
  const tasks = [
    results.phase('Tools', () => findTools(run, results)),
    results.phase('Servers', () => startServers(run, results)),
    results.phase('Bootstrap', () => bootstrapping(run, results)),
    ...awsStacks(run, results),
    results.phase('Pipelines', () => pipelines(run, results)),
    results.phase('Vault', () => startVault(run, results)),
    results.phase('Ceremony', () => [
      ...ceremonyDrills(otherServers(run), results),
      ...rootByHolders(otherServers(run), results),
    ]),
    results.phase('Assertions', () => new VaultSteps(run, results).tasks()),
    // It replaces the recovery shares of this environment.
    results.phase('Rotation', () => shareRotation(otherServers(run), results)),
    results.phase('Down', () => endPlatform(run, results)),
    results.check('no token, password, key or value of the run is in its states, plans, logs or output', async () => {
      if (!run.rootToken) throw new Skip('no Vault was initialized');
      return findNoSecret(run.secrets, [run.folder]);
    }),
  ];
  try {
    await results.run(withRecordedCalls(run, results, tasks));
  } finally {
    await run.stop();
  }
  const versions = [...run.tools.values()].flatMap((tool) => ('version' in tool ? `${tool.name} ${tool.version}` : []));
  printSummary(run, [...run.applied], versions);
}

/** Ceremonies have Vault servers of their own. */
function otherServers(run: AccountRun): CeremonyDrills {
  return {
    vault: async () => {
      // The seal needs KMS.
      await run.terraform();
      return run.tool('vault');
    },
    region: run.environment.region,
    stacks: run.stacks,
    folder: join(run.folder, 'ceremonies'),
    secrets: run.secrets,
  };
}

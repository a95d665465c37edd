import { AccountRun } from './account-run';
import { withRecordedCalls } from './aws-calls';
import { awsStacks } from './aws-stacks';
import { bootstrapping } from './bootstrap';
import { findTools, startServers, startVault } from './bring-up';
import { endPlatform } from './end';
import { findNoSecret } from './leaks';
import { pipelines } from './pipelines';
import { type Results, Skip } from './results';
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
    results.phase('Assertions', () => new VaultSteps(run, results).tasks()),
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

import { join } from 'node:path';
import type { ListrTask } from 'listr2';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { findTerraform } from '../../../toolkit/toolchain/terraform-tool';
import { World } from '../../drills/world';
import { accessMatrix } from '../access-matrix';
import { KubernetesLogins } from '../kubernetes-logins';
import { findNoSecret } from '../leaks';
import { missingFor } from '../missing';
import { requireEmpty } from '../plan-gaps';
import { type Results, type Say, Skip } from '../results';
import { runFolder } from '../run-folder';
import { secretOperations } from '../secret-operations';
import { printSummary } from '../summary';
import { databases } from './databases';
import { ecommerce } from './ecommerce';
import { kgc } from './kgc';
import { smartDairy } from './smart-dairy';
import { StacksRun } from './stacks-run';

/** Applies every stack inside Vault with the permissions of CI, to a Vault of three processes. It needs no cluster. */
export async function checkVaultStacks(results: Results): Promise<void> {
  const servers: { run?: StacksRun; ready?: true } = {};
  const start = async (say: Say) => {
    const terraform = await findTerraform();
    if ('sentence' in terraform) throw new Skip(terraform.sentence);
    const run = new StacksRun(await World.start(join(runFolder, 'vault-stacks'), say));
    servers.run = run;
    for (const stack of run.vaultStacks) {
      const missing = await missingFor(stack, join(run.world.folder, 'providers'));
      if (missing) throw new Skip(missing);
    }
    await run.startNeighbours();
    servers.ready = true;
    return `Vault ${run.world.cluster().version}, Terraform ${terraform.version}`;
  };
  try {
    await results.run([results.check('vault: start Vault, databases and an identity provider', start)]);
    if (servers.run && servers.ready) await applyAndCheck(servers.run, results);
  } finally {
    await servers.run?.stop();
  }
}

async function applyAndCheck(run: StacksRun, results: Results): Promise<void> {
  const { length: failedBefore } = results.failures;
  const applies = () => run.vaultStacks.map((stack) => apply(run, results, stack));
  await results.run([results.phase('Apply inside Vault', applies)]);
  if (results.failures.length > failedBefore) return;
  const logins = new KubernetesLogins(run);
  await results.run([
    results.phase('Plan again', () => run.vaultStacks.map((stack) => planAgain(run, results, stack))),
    accessMatrix(run, results),
    ...secretOperations(run, results),
    ...databases(run, results),
    ...kgc(run, results, logins),
    ...ecommerce(run, results, logins),
    ...smartDairy(run, results, logins),
    results.check('no token, password or value is in the states, plans or logs of the stacks inside Vault', async () =>
      findNoSecret(run.secrets, [run.world.folder]),
    ),
  ]);
  printSummary(run, run.vaultStacks, [`vault ${run.world.cluster().version}`]);
}

/** The init ceremony applies `vault` with the root token. */
function apply(run: StacksRun, results: Results, stack: SynthesizedStack): ListrTask {
  const policy = stack.part === 'vault' ? 'root' : 'ci-apply';
  return results.check(`apply ${stack.name} as ${policy}`, async (say) => {
    const terraform = await run.terraformAs(policy);
    const total = stack.allResources().length;
    await terraform.init(stack);
    await terraform.apply(stack, (done) => done % 20 === 0 && say(`${done} of ${total} resources`));
    return `${total} resources`;
  });
}

function planAgain(run: StacksRun, results: Results, stack: SynthesizedStack): ListrTask {
  return results.check(`second plan of ${stack.name} as ci-plan`, async () =>
    requireEmpty(await (await run.terraformAs('ci-plan')).plan(stack)),
  );
}

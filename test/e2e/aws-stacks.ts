import type { ListrTask } from 'listr2';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { wavesAmong } from '../../synth/waves';
import type { AccountRun } from './account-run';
import { refusesOtherAccount, resourcesInState, strongroom } from './commands';
import { requireEmpty } from './plan-gaps';
import { type Results, Skip } from './results';
import { reviewedChange } from './reviewed-change';

/** Applies the stacks of AWS, and plans them again. `strongroom bootstrap` does both for the first one. */
export function awsStacks(run: AccountRun, results: Results): ListrTask[] {
  const stacks = run.awsStacks.filter(({ part }) => part !== 'bootstrap');
  return [
    results.phase('Commands', () => [
      results.check('apply: a login to another account is refused', () =>
        refusesOtherAccount(run, ['apply', run.environment.name, 'network', '--yes']),
      ),
      results.check('apply: stopped while it creates the network, it starts no other stack', () => stopApply(run)),
    ]),
    ...wavesAmong(stacks).map((wave) => {
      const names = wave.map(({ part }) => part).join(', ');
      return results.phase(`Apply ${names}`, () => wave.map((stack) => apply(run, results, stack)), wave.length);
    }),
    results.phase('Plan again', () => stacks.map((stack) => planAgain(run, results, stack)), 2),
    results.phase('Reviewed change', () => reviewedChange(run, results)),
  ];
}

/** The next apply of the network continues from the state of this one. */
async function stopApply(run: AccountRun): Promise<string> {
  const { name } = run.environment;
  const { code, text } = await strongroom(run, ['apply', name, 'network', 'cluster', '--yes'], (line, child) => {
    if (/\b[1-9]\d* of \d+ resources/.test(line)) void child.stop();
  });
  if (code === 0) throw new Error(`it was not stopped: ${text}`);
  const [network, cluster] = [run.stack('network'), run.stack('cluster')];
  const { length: created } = await resourcesInState(run, network);
  if (created === 0 || (await resourcesInState(run, cluster)).length > 0)
    throw new Error(`it created ${created}: ${text}`);
  return `after ${created} resources`;
}

function apply(run: AccountRun, results: Results, stack: SynthesizedStack): ListrTask {
  return results.check(`apply ${stack.name}`, async (say) => {
    const terraform = await run.terraform();
    const total = stack.allResources().length;
    await terraform.init(stack);
    await terraform.apply(stack, (done) => say(`${done} of ${total} resources`));
    run.applied.add(stack);
    return `${total} resources`;
  });
}

function planAgain(run: AccountRun, results: Results, stack: SynthesizedStack): ListrTask {
  return results.check(`second plan of ${stack.name}`, async () => {
    if (!run.applied.has(stack)) throw new Skip('it was not applied');
    return requireEmpty(await (await run.terraform()).plan(stack));
  });
}

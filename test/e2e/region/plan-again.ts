import type { ListrTask } from 'listr2';
import { ciRoleArns } from '../../../stacks/ci';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { requireEmpty } from '../plan-gaps';
import type { Results } from '../results';
import { sessionOf } from './cluster-access';
import type { Logins } from './logins';
import type { RegionRun } from './region-run';

/** What was applied is planned again with the logins of CI's plan workflow, and must stay as it is. */
export function planAgain(run: RegionRun, results: Results, logins: Logins): ListrTask[] {
  const terraform = async (stack: SynthesizedStack) => {
    const login = await sessionOf(run, ciRoleArns(run.environment).plan[0]!);
    return run.terraform({
      ...login,
      ...(stack.uses('vault') && { VAULT_TOKEN: (await logins.jwt('github', 'ci-plan')).token }),
    });
  };
  return run.stacks.map((stack) =>
    results.check(`second plan of ${stack.name}`, async () => {
      const planner = await terraform(stack);
      // `strongroom bootstrap` and the init ceremony had folders of their own.
      await planner.init(stack);
      return requireEmpty(await planner.plan(stack));
    }),
  );
}

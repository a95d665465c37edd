import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Plan } from '../../clients/terraform';
import type { Context, Target } from '../../context';
import { ApplyRecords } from './apply-records';
import { changedResources } from './changed-resource';
import type { NotAppliedStack } from './review';

/**
 * Finds the stacks of an environment that need an apply or a destroy, and have no plan of Terraform. It needs only the state bucket.
 *
 * @param all With all stacks of the environment. Their files must be written.
 * @param covered Names of the stacks that have a plan, wait for an earlier wave, or are not affected.
 * @param sinceBase Differences from the base branch, by name of stack. Empty without a base.
 */
export async function notAppliedIn(
  context: Context & Target,
  all: readonly SynthesizedStack[],
  covered: ReadonlySet<string>,
  sinceBase: ReadonlyMap<string, { readonly plan: Plan }>,
): Promise<readonly NotAppliedStack[]> {
  const { environment, io } = context;
  const records = new ApplyRecords(context, all);
  const examine = async (stack: SynthesizedStack): Promise<readonly NotAppliedStack[]> => {
    const { name, part } = stack;
    const identity = { name, environment: environment.name, part };
    const plan = sinceBase.get(name)?.plan;
    const changes = plan ? changedResources(stack, plan) : [];
    // The command `bootstrap` keeps no record.
    if (part === 'bootstrap') return changes.length > 0 ? [{ ...identity, reason: 'changed', changes }] : [];
    const status = await records.statusOf(stack);
    const awaitsFailover = status === 'new' && stack.uses('vault') && environment.seal.replicaOf !== undefined;
    if (status === 'applied' || awaitsFailover) return [];
    if (changes.length === 0) return [{ ...identity, reason: status }];
    return [{ ...identity, reason: status === 'new' ? 'new' : 'changed', changes }];
  };
  const unplanned = all.filter((stack) => stack.environment.name === environment.name && !covered.has(stack.name));
  const declared = await Promise.all(unplanned.map(examine));
  const removed = await records.removedStacks().catch(({ message }: Error) => {
    io.info(`${message} The review can lack removed stacks.`);
    return [];
  });
  return [
    ...declared.flat(),
    ...removed.map(
      (name): NotAppliedStack => ({
        name,
        environment: environment.name,
        part: name.slice(environment.name.length + 1),
        reason: 'removed',
      }),
    ),
  ];
}

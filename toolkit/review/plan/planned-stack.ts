import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Plan, ResourceChange } from '../../clients/terraform';
import { lookedUp } from './looked-up';

/** Outcome of planning a stack. */
export type PlannedStack =
  | { readonly plan: Plan }
  /** Its plan would be wrong before these stacks are applied. */
  | { readonly waitsFor: readonly string[] }
  /** It could not be planned. The reason has no text of Terraform, which can quote values. */
  | { readonly problem: string };

/**
 * Names of the stacks that must be applied before a plan of `stack` would be right: those that do not exist yet or could not be planned,
 * those whose changed outputs it reads, and those that replace an object that it finds by name.
 *
 * @param planned By name. A stack that is not in it counts as applied.
 */
export function waitsFor(stack: SynthesizedStack, planned: ReadonlyMap<string, PlannedStack>): readonly string[] {
  const json = JSON.stringify(stack.json);
  const earlier = stack.dependencies.filter((name) => {
    const dependency = planned.get(name);
    if (!dependency) return false;
    if (!('plan' in dependency)) return true;
    const { output_changes: outputs = {} } = dependency.plan;
    const changed = Object.keys(outputs).filter((output) => outputs[output]!.actions.join() !== 'no-op');
    return isNew(dependency.plan) || changed.some((output) => json.includes(output));
  });
  return [...new Set([...earlier, ...losesLookedUp(stack, planned)])];
}

/** Names of the dependencies whose plans delete or replace an object that `stack` finds by name, such as an auth method. */
export function losesLookedUp(stack: SynthesizedStack, planned: ReadonlyMap<string, PlannedStack>): readonly string[] {
  return stack.dependencies.filter((name) => {
    const deleted = changesOf(planned.get(name)).filter(({ change }) => change.actions.includes('delete'));
    const json = deleted.length > 0 ? JSON.stringify(stack.json) : '';
    return deleted.some(({ type, change }) => lookedUp(json, type, change.before));
  });
}

/**
 * Names of the dependencies whose apply may remove the cause of a failed plan: a state that does not exist yet, or a mount that `stack`
 * imports and the policy `ci-plan` does not cover yet.
 *
 * @param output Terraform's error.
 */
export function mendedBy(
  stack: SynthesizedStack,
  planned: ReadonlyMap<string, PlannedStack>,
  output: string,
): readonly string[] {
  if (/Unable to find remote state/.test(output)) return stack.dependencies;
  if (!stack.json['import'] || !/permission denied/.test(output) || /invalid token/.test(output)) return [];
  return stack.dependencies.filter((name) =>
    changesOf(planned.get(name)).some(
      ({ type, change }) =>
        type === 'vault_policy' && change.after?.['name'] === 'ci-plan' && change.actions.includes('update'),
    ),
  );
}

function changesOf(planned: PlannedStack | undefined): readonly ResourceChange[] {
  return (planned && 'plan' in planned && planned.plan.resource_changes) || [];
}

/** Whether nothing of the stack exists yet. */
export function isNew({ resource_changes: resources = [] }: Plan): boolean {
  const managed = resources.filter(({ address }) => !address.startsWith('data.'));
  return managed.length > 0 && managed.every(({ change }) => change.actions.join() === 'create');
}

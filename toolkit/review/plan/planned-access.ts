import { type AccessChange, accessChange } from '../../../checks/access/gains';
import { loginsOf } from '../../../checks/access/logins';
import { escaped, mapText } from '../../../constructs/terraform/templates';
import { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Block } from '../../../synth/terraform-json';
import type { Plan, ResourceChange } from '../../clients/terraform';
import { changedAttributes, isUnknown } from './changed-resource';

/**
 * How plans change who has access. A stack without a plan counts as unchanged.
 *
 * @param stacks All stacks of one environment.
 * @param plans By name of stack.
 * @returns nothing if the state has policies or logins that cannot be evaluated
 */
export function plannedAccess(
  stacks: readonly SynthesizedStack[],
  plans: ReadonlyMap<string, Plan>,
): AccessChange | undefined {
  const version = (side: 'before' | 'after') => {
    const keeping = (isNamed: (policy: unknown) => boolean) =>
      stacks.map((stack) => {
        const plan = plans.get(stack.name);
        return plan ? versionOf(stack, plan, side, isNamed) : stack;
      });
    const named = new Set<unknown>(loginsOf(keeping(() => true)).flatMap(({ policies }) => policies));
    return keeping((policy) => named.has(policy));
  };
  try {
    return accessChange(version('before'), version('after'));
  } catch {
    // The message can quote a policy.
    return undefined;
  }
}

/**
 * The stack before or after its plan. Only policies have their text from the plan, with the accessors that Vault generated. Everything else
 * after the plan is as synthesized, so that a review quotes the program, and not the state.
 *
 * @param isNamed Whether a login names a policy.
 */
function versionOf(
  stack: SynthesizedStack,
  plan: Plan,
  side: 'before' | 'after',
  isNamed: (policy: unknown) => boolean,
): SynthesizedStack {
  const resources = new Map(stack.allResources().map(({ address, type, config }) => [address, { type, config }]));
  for (const resource of plan.resource_changes ?? []) {
    const { address, type, change } = resource;
    if (!/^(vault|aws_eks)_/.test(type) || address.startsWith('data.') || change.actions[0] === 'no-op') continue;
    const config = resources.get(address)?.config ?? change.before ?? {};
    if (change[side]) {
      if (side === 'before' || type === 'vault_policy') {
        resources.set(address, { type, config: { ...config, ...valuesOf(resource, side) } });
      }
    } else if (type === 'vault_policy' && isNamed(config['name'])) {
      // Allows nothing, as a missing policy does. Logins of stacks that are not planned yet can name it.
      resources.set(address, { type, config: { ...config, policy: '' } });
    } else resources.delete(address);
  }
  const byType: Record<string, Record<string, Block>> = {};
  for (const [address, { type, config }] of resources) {
    byType[type] = { ...byType[type], [address.slice(type.length + 1)]: config };
  }
  return new SynthesizedStack(stack, { ...stack.json, resource: mapText(byType, escaped) });
}

/** Without values that are not known before the apply: for these, the synthesized expression stays. */
function valuesOf(resource: ResourceChange, side: 'before' | 'after'): Block {
  const { [side]: values, after, after_unknown: unknown } = resource.change;
  const names = changedAttributes(resource).filter((name) => side === 'before' || !isUnknown(unknown[name]));
  const changed = Object.fromEntries(names.map((name) => [name, values?.[name] ?? undefined]));
  // The program no longer has the group that the ID of a deleted resource refers to. Its name does as well.
  return after ? changed : { ...changed, ...(changed['group_name'] ? { group_id: changed['group_name'] } : {}) };
}

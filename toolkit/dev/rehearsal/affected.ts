import { isDeepStrictEqual } from 'node:util';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { blocks } from '../../../synth/terraform-json';

/** The stacks of one environment, at the base and in the working tree. */
export interface Change {
  readonly before: readonly SynthesizedStack[];
  readonly now: readonly SynthesizedStack[];
}

/** Returns the names of the stacks whose part inside Vault is new, changed or removed. */
export function changedStacks({ before, now }: Change): readonly string[] {
  const names = new Set([...before, ...now].filter((stack) => stack.uses('vault')).map(({ name }) => name));
  return [...names].filter((name) => !isDeepStrictEqual(insideVault(before, name), insideVault(now, name)));
}

function insideVault(stacks: readonly SynthesizedStack[], name: string): unknown {
  const stack = stacks.find((candidate) => candidate.name === name);
  if (!stack) return undefined;
  const elements = [...stack.allResources(), ...stack.allData()].filter(({ type }) => type.startsWith('vault_'));
  const moves = [...blocks(stack.json['moved']), ...blocks(stack.json['removed'])];
  return {
    elements: new Map(elements.map(({ address, config }) => [address, config])),
    moves: new Set(
      moves.filter(({ from }) => String(from).startsWith('vault_')).map(({ from, to }) => `${from} ${to}`),
    ),
  };
}

/** Keeps the changed stacks, those that depend on them, and all that these need. @param local Its dependencies are transitive. */
export function affectedBy(changed: readonly string[], local: readonly SynthesizedStack[]): ReadonlySet<string> {
  const withNeeds = local.map(({ name, dependencies }) => [name, ...dependencies]);
  return new Set(withNeeds.filter((names) => names.some((name) => changed.includes(name))).flat());
}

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

/** Returns the changed stacks, those that depend on them, and all that these need. */
export function affectedBy(changed: readonly string[], stacks: readonly SynthesizedStack[]): ReadonlySet<string> {
  const withNeeds = stacks
    .filter((stack) => stack.uses('vault'))
    .map(({ name, dependencies }) => [name, ...dependencies]);
  return new Set(withNeeds.filter((names) => names.some((name) => changed.includes(name))).flat());
}

/** Returns the identities of the objects that the change creates. Those that it imports exist already. */
export function addedObjects({ before, now }: Change): ReadonlySet<string> {
  const identities = (stack: SynthesizedStack, resources = stack.allResources()): readonly string[] =>
    resources.flatMap((resource) => stack.identityOf(resource)?.id ?? []);
  const imported = now.flatMap((stack) =>
    identities(
      stack,
      blocks(stack.json['import']).flatMap(({ to }) => stack.at(String(to)) ?? []),
    ),
  );
  const existing = new Set([...before.flatMap((stack) => identities(stack)), ...imported]);
  return new Set(now.flatMap((stack) => identities(stack)).filter((id) => !existing.has(id)));
}

// Sentences that the refusals of several resource types share.
import type { FixedArguments } from './resource';

export const applyAsBreakGlass =
  'Approve the change. Before you merge it, apply the stack as break-glass: npx strongroom apply <environment> <stack>';

export function addSecond(noun: string): readonly string[] {
  return [
    `Restore the value, and add a second ${noun} with another name and the new value.`,
    `Move its clients and data to the new ${noun}, and then remove the old one.`,
  ];
}

/** Describes arguments whose change makes Terraform replace an object with data. */
export function replacing(noun: string, ...names: readonly string[]): FixedArguments {
  return { names, why: 'Terraform would replace it, and its data would be lost.', steps: addSecond(noun) };
}

import { UserError } from '../constructs/user-error';

/** A stack with its dependencies. */
export interface Dependent {
  readonly name: string;
  /** Names of the stacks that are applied before it. */
  readonly dependencies: readonly string[];
}

/** Groups some stacks into waves. All other stacks count as applied. */
export function wavesAmong<Stack extends Dependent>(stacks: readonly Stack[]): readonly (readonly Stack[])[] {
  const names = new Set(stacks.map(({ name }) => name));
  const others = stacks.flatMap(({ dependencies }) => dependencies.filter((name) => !names.has(name)));
  return waves(stacks, others);
}

/**
 * Groups stacks into waves. Each stack depends only on stacks of earlier waves.
 *
 * @param applied Names of stacks that are applied already. @default - none
 */
export function waves<Stack extends Dependent>(
  stacks: readonly Stack[],
  applied: readonly string[] = [],
): readonly (readonly Stack[])[] {
  const result: Stack[][] = [];
  const done = new Set(applied);
  let left = [...stacks];
  while (left.length > 0) {
    const wave = left.filter(({ dependencies }) => dependencies.every((name) => done.has(name)));
    if (wave.length === 0) {
      throw new UserError(`${left.map(({ name }) => name).join(', ')} depend on each other, or on a missing stack.`);
    }
    for (const { name } of wave) done.add(name);
    result.push(wave);
    left = left.filter(({ name }) => !done.has(name));
  }
  return result;
}

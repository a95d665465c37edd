import pLimit from 'p-limit';
import { UserError } from '../../../constructs/user-error';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Target } from '../../context';
import { storedState } from '../../terraform/state-store';
import { isBelow, objectsOf, prefixOf, type StateObject } from './state-objects';

/** API groups of the custom resources that a part of the platform defines. */
const definedBy: Readonly<Record<string, RegExp>> = {
  admission: /[\w.]*gatekeeper\.sh(?=\/v\d)/,
  gitops: /(external-secrets|argoproj)\.io(?=\/v\d)/,
  monitoring: /monitoring\.coreos\.com(?=\/v\d)/,
};

/**
 * The program has the order of stacks only while it has both. So this also reads what the other stacks have deployed.
 *
 * @param objects Those of the stack that is destroyed.
 * @param stacks All stacks that the program has in the environment.
 * @throws UserError if a deployed stack needs it.
 */
export async function refuseWhileUsed(
  target: Target,
  part: string,
  objects: readonly StateObject[],
  stacks: readonly SynthesizedStack[],
): Promise<void> {
  const { environment } = target;
  const name = `${environment.name}-${part}`;
  const prefixes = objects.flatMap((one) => prefixOf(one) ?? []);
  const ids = new Set(objects.flatMap(({ identity }) => identity?.id ?? []));
  const kinds = Object.hasOwn(definedBy, part) ? definedBy[part] : undefined;
  const useOf = (other: SynthesizedStack, deployed: readonly StateObject[]): string | undefined => {
    const shared = deployed.find((one) => ids.has(one.identity?.id ?? '') || isBelow(prefixes, one));
    if (shared) return `has the ${shared.identity?.label ?? shared.address}, which would be deleted too`;
    const releases = deployed.filter(({ type }) => type === 'helm_release');
    const [group] = kinds?.exec(JSON.stringify(releases.map(({ attributes }) => attributes['values']))) ?? [];
    if (group) return `has resources of ${group}`;
    return deployed.length > 0 && other.dependencies.includes(name) ? 'is applied after it' : undefined;
  };
  const limit = pLimit(16);
  const others = stacks.filter((stack) => stack.name !== name && stack.part !== 'bootstrap');
  const found = others.map(async (other) => {
    const { state } = await limit(() => storedState(target, other.name));
    const use = useOf(other, objectsOf(state));
    return use ? [`  ${other.name} ${use}.`] : [];
  });
  const uses = (await Promise.all(found).finally(limit.clearQueue)).flat();
  if (uses.length === 0) return;
  throw new UserError(
    [
      `Nothing was destroyed. Other stacks need ${name}:`,
      ...uses.sort(),
      'Destroy them first. Or change the program so that they do not need it, approve the change, and apply them.',
    ].join('\n'),
  );
}

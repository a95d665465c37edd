import { isDeepStrictEqual } from 'node:util';
import type { Environment } from '../../config/environment';
import { isExample } from '../../config/placeholders';
import type { ProjectRecord } from '../../synth/record';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { changeText, refusedResources } from './changed-resources';
import { fixedFields } from './fixed-fields';
import { fieldsOf } from './record';
import type { Refusal } from './refusal';
import { stackRemovalSteps } from './steps';
import { wasUndeployable } from './undeployed';

/**
 * Returns the changes since a record that an apply would not complete.
 *
 * @param environments All environments of the project. Those without a stack in `stacks` are not compared.
 */
export function refusalsSince(
  record: ProjectRecord,
  environments: readonly Environment[],
  stacks: readonly SynthesizedStack[],
): readonly Refusal[] {
  return Object.entries(record.environments).flatMap(([name, parts]): readonly Refusal[] => {
    const environment = environments.find((one) => one.name === name);
    const fields = record.fields[name] ?? {};
    if (wasUndeployable(fields, environment)) return [];
    if (!environment) {
      const problem = 'The environment is removed. Nothing would manage its resources, and they would stay.';
      return [{ environment: name, at: name, problem, steps: [`Restore it, and run npx strongroom destroy ${name}`] }];
    }
    const own = stacks.filter((stack) => stack.environment.name === name);
    if (own.length === 0) return [];
    if (environment.disposable) {
      const problem = 'It becomes disposable: no change is refused any more, and destroy --yes deletes all at once.';
      const steps = ['Move its clients away, and copy the data that you still need.'];
      return isExample(String(fields['account']))
        ? []
        : [{ environment: name, at: `${name}/disposable`, problem, steps }];
    }

    const now = fieldsOf(environment);
    const all = fixedFields.filter(({ name: field, stack, allows }) => {
      const [was, is] = [fields[field], now[field] ?? null];
      if (was === undefined || (stack && !own.some(({ part }) => part === stack))) return false;
      return !isDeepStrictEqual(was, is) && !allows?.(was, is, environment);
    });
    const affectsAll = all.some((one) => one.affectsAll);
    const changed = all.filter((one) => one.affectsAll || !affectsAll);
    const ofFields = changed.map(({ name: field, why, steps }) => ({
      at: `${name}/${field}`,
      problem: `${changeText(field, fields[field], now[field])} ${why}`,
      steps: steps(environment, fields[field] ?? null),
    }));
    const ofStacks = Object.keys(parts)
      .filter((part) => !own.some((stack) => stack.part === part))
      .map((part) => ({
        at: `${name}-${part}`,
        problem: 'The stack is removed. Nothing would manage its resources, and they would stay.',
        steps: stackRemovalSteps(name, part),
      }));
    const others = affectsAll ? [] : [...ofStacks, ...refusedResources(parts, own)];
    const uncovered = others.filter(({ at }) => !changed.some(({ covers }) => covers?.test(at)));
    return [...ofFields, ...uncovered].map((one) => ({ environment: name, ...one }));
  });
}

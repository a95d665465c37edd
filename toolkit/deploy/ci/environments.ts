import type { Project } from '../../../config/project';
import { UserError } from '../../../constructs/user-error';
import { setting } from '../../machine';

/** Names of the environments that are not disposable, in the order in which they are applied. */
export function lastingEnvironments({ environments }: Project): readonly string[] {
  return environments.flatMap(({ name, disposable }) => (disposable ? [] : name));
}

/** Names in STRONGROOM_ENVIRONMENTS, by which a team limits its pipelines to what it has deployed. */
export function chosenEnvironments(): readonly string[] {
  return (setting('STRONGROOM_ENVIRONMENTS') ?? '').split(/[\s,]+/).filter(Boolean);
}

/** The environments that pipelines plan and apply, in their order. @throws UserError if STRONGROOM_ENVIRONMENTS names another one. */
export function pipelineEnvironments(project: Project): readonly string[] {
  const all = lastingEnvironments(project);
  const chosen = chosenEnvironments();
  const unknown = chosen.find((name) => !all.includes(name));
  if (unknown !== undefined) {
    throw new UserError(
      `STRONGROOM_ENVIRONMENTS: '${unknown}' is not an environment that pipelines can deploy. Use ${all.join(', ') || 'none'}, or delete the variable.`,
    );
  }
  return all.filter((name) => chosen.length === 0 || chosen.includes(name));
}

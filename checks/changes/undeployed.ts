import type { Environment } from '../../config/environment';
import { isExample, placeholdersIn } from '../../config/placeholders';
import type { Project } from '../../config/project';
import type { Facts, ProjectRecord } from '../../synth/record';
import { undeployedIn } from '../../synth/undeployed';
import type { Refusal } from './refusal';

/** Leaves out the refusals in what `new`, `env new` and `tenant new` have written, while nobody can have deployed it. */
export function exceptUndeployed(root: string, refusals: readonly Refusal[]): readonly Refusal[] {
  const undeployed = refusals.length > 0 ? undeployedIn(root) : [];
  return refusals.filter(
    ({ environment, at }) =>
      !undeployed.some(
        ([name, part]) => name === environment && (!part || at === `${name}-${part}` || at.startsWith(`${part}/`)),
      ),
  );
}

/**
 * Whether the recorded fields of an environment prove that it was never deployed. Other examples than the account prove nothing by
 * themselves, because a deployed environment can get them later.
 */
export function wasUndeployable(fields: Facts, now: Environment | undefined): boolean {
  return (
    fields['undeployable'] === true || (isExample(String(fields['account'])) && fields['account'] !== now?.account)
  );
}

/**
 * Returns the names of the environments that example values have kept from being deployed, ever since they were created.
 *
 * @param added Name of an environment that the running command has created. @default - none
 */
export function stillUndeployable(
  record: ProjectRecord,
  { environments, organization }: Project,
  added?: string,
): readonly string[] {
  const neverDeployed = (one: Environment) =>
    Object.hasOwn(record.environments, one.name)
      ? wasUndeployable(record.fields[one.name] ?? {}, one)
      : one.name === added;
  // Every apply needs the state bucket, and `bootstrap` refuses to create it while there is an example value.
  const isBlocked = (one: Environment) => !one.existing.stateBucket && placeholdersIn(one, organization).length > 0;
  return environments.filter((one) => neverDeployed(one) && isBlocked(one)).map(({ name }) => name);
}

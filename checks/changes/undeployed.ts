// The mark `undeployable` in the record lasts only while no checkout can deploy the environment. No checkout can tell what another has deployed.
import type { Environment } from '../../config/environment';
import { isExample, placeholdersIn } from '../../config/placeholders';
import type { Project } from '../../config/project';
import type { Facts, ProjectRecord } from '../../synth/record';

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

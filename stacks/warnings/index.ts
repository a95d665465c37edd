import { Annotations, type TerraformStack } from 'cdktf';
import type { Environment } from '../../config/environment';
import type { PolicyStatement } from '../../constructs/aws/policy';
import type { UsedMount } from '../mounts';
import { beyondCi } from './beyond-ci';
import { closedConnections, unreachableAws } from './closed-connections';
import { closedDatabasePorts } from './database-ports';
import { withoutRotationJob } from './existing-vault';
import { unusableLogins } from './logins';
import { zonesWithoutNodes } from './node-zones';
import { unusedValues } from './unused-values';
import { missingObjects, uncoveredMounts } from './vault-objects';

/**
 * Warns of mistakes that show only when the stacks of an environment are compared with each other, or with the environment.
 *
 * @param stacks All its stacks that CI applies.
 * @param added Statements that the project has added for the apply role.
 */
export function addWarnings(
  environment: Environment,
  stacks: readonly TerraformStack[],
  mounts: readonly UsedMount[],
  added: readonly PolicyStatement[],
): void {
  const constructs = stacks.flatMap((stack) => stack.node.findAll());
  for (const [at, sentence] of [
    ...unusableLogins(environment, constructs),
    ...zonesWithoutNodes(environment, constructs),
    ...missingObjects(constructs),
    ...uncoveredMounts(mounts),
    ...closedConnections(environment, constructs),
    ...closedDatabasePorts(environment, constructs),
    ...unreachableAws(environment, constructs),
    ...unusedValues(environment, constructs),
    ...withoutRotationJob(environment, constructs),
    ...beyondCi(environment, constructs, added),
  ]) {
    Annotations.of(at).addWarning(sentence);
  }
}

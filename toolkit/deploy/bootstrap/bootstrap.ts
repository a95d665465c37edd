import { checkStacks, findingText } from '../../../checks/guardrails/check';
import type { Environment } from '../../../config/environment';
import { refusePlaceholders } from '../../../config/placeholders';
import { UserError } from '../../../constructs/user-error';
import { loadProject } from '../../../synth/load-project';
import { synthesizeOne } from '../../../synth/synthesize';
import { ambient, confirmByTyping } from '../../ambient';
import { callerIn } from '../../clients/aws';
import { terraformVersion } from '../../clients/terraform';
import { refuseChanges } from '../../review/refused-changes';
import { counted, table } from '../../text';
import { checkBucket } from '../preflight/existing/bucket';
import { Deployment } from './deployment';
import { NamedRoles } from './named-roles';

interface BootstrapOptions {
  readonly plan?: boolean;
  readonly yes?: boolean;
  readonly json?: boolean;
}

export async function bootstrap(name: string, { plan: planOnly, yes, json }: BootstrapOptions): Promise<void> {
  const { environment, stacks } = synthesizeOne(name);
  const { account, region } = environment;
  refusePlaceholders(environment, loadProject().organization);
  const stack = stacks.find(({ part }) => part === 'bootstrap')!;
  const { findings } = checkStacks([stack]);
  if (findings.length > 0) throw new UserError(`Nothing was changed.\n${findings.map(findingText).join('\n')}`);
  refuseChanges(ambient(), stacks);
  await terraformVersion();
  const { arn } = await callerIn(ambient(environment));
  if (environment.existing.stateBucket) await refuseUnfitBucket(environment);
  console.error(`Planning the bootstrap of '${name}' in account ${account}, ${region}, as ${arn}`);

  const deployment = new Deployment(environment, stack);
  const roles = new NamedRoles(environment);
  const missing = await roles.missing(stacks);
  const planned = await deployment.plan();
  const { stateInBucket } = planned;
  const named = missing.map(({ arn }) => ({ action: 'create', type: 'IAM role', path: arn.split(':role/')[1]! }));
  const changes = [...named, ...planned.changes];
  const { url } = deployment.state;
  const apply = !planOnly && (changes.length > 0 || !stateInBucket);
  if (!planOnly && stateInBucket) deployment.state.deleteFile();
  if (!json) {
    if (changes.length > 0) {
      const rows = changes.map(({ action, type, path }) => [action, type, path]);
      console.log(table(['action', 'type', 'name'], rows));
    }
    const move = stateInBucket ? '' : `; then the state moves to ${url}`;
    console.log(changes.length > 0 || move ? `${counted(changes.length, 'change')}${move}` : 'Nothing to do.');
  }
  if (apply) {
    if (!yes) await confirm(environment);
    for (const role of missing) await roles.create(role);
    // Terraform reports the parts of a change such as 'import and update' one by one.
    const steps = planned.changes.flatMap(({ action }) => action.split(' and ')).length;
    await deployment.apply((done) => console.error(`${done} of ${steps} done`));
  }
  if (json) console.log(JSON.stringify({ changes, state: url, stateInBucket, applied: !planOnly }, null, 2));
  else if (apply) console.log(`'${name}' is bootstrapped. Its state is in ${url}.`);
}

/** Otherwise, the state would have no place after the apply. */
async function refuseUnfitBucket(environment: Environment): Promise<void> {
  const { verdict, found, fix } = await checkBucket(environment);
  if (verdict !== 'failure') return;
  throw new UserError(`${environment.name}: existing.stateBucket: ${found}. Nothing was changed. To continue:\n${fix}`);
}

/** @throws UserError if the user does not confirm. */
async function confirm({ name, account, region }: Environment): Promise<void> {
  if (!process.stdin.isTTY) throw new UserError('Nothing was changed. To apply without a confirmation, add --yes.');
  await confirmByTyping(`Apply this to account ${account} in ${region}?`, name, 'changed');
}

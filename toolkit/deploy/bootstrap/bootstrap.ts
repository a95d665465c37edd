import { checkStacks, findingText } from '../../../checks/guardrails/check';
import { refusePlaceholders } from '../../../config/placeholders';
import { UserError } from '../../../constructs/user-error';
import { callerIn } from '../../clients/aws';
import { confirm } from '../../confirm';
import type { EnvironmentContext, Target } from '../../context';
import { refuseChanges } from '../../review/refused-changes';
import { counted, table } from '../../text';
import { requireTerraform } from '../../toolchain/terraform-tool';
import { checkBucket } from '../preflight/existing/bucket';
import { type Change, Deployment } from './deployment';
import { NamedRoles } from './named-roles';

interface BootstrapOptions {
  readonly plan?: boolean;
  readonly yes?: boolean;
}

export interface BootstrapResult {
  readonly outcome: 'unchanged' | 'planned' | 'applied';
  readonly changes: readonly Change[];
  readonly stateUrl: string;
  /** Whether the state was in its bucket before this run. */
  readonly stateInBucket: boolean;
}

/** Creates what all other stacks need: the state bucket, and the roles of CI and of people. */
export async function bootstrap(
  context: EnvironmentContext,
  { plan: planOnly, yes }: BootstrapOptions,
): Promise<BootstrapResult> {
  const { project, environment, stacks, io } = context;
  const { name, account, region } = environment;
  refusePlaceholders(environment, project.organization);
  const stack = stacks.find(({ part }) => part === 'bootstrap')!;
  const { findings } = checkStacks([stack], project);
  if (findings.length > 0) throw new UserError(`Nothing was changed.\n${findings.map(findingText).join('\n')}`);
  refuseChanges(context, stacks);
  await requireTerraform(io);
  const { arn } = await callerIn(context);
  if (environment.existing.stateBucket) await refuseUnfitBucket(context);
  io.info(`Planning the bootstrap of '${name}' in account ${account}, ${region}, as ${arn}`);

  const deployment = new Deployment(context, stack);
  const roles = new NamedRoles(context);
  const missing = await roles.missing(stacks);
  const planned = await deployment.plan();
  const { stateInBucket } = planned;
  const named = missing.map(({ arn }) => ({ action: 'create', type: 'IAM role', path: arn.split(':role/')[1]! }));
  const changes = [...named, ...planned.changes];
  const plan = { changes, stateUrl: deployment.state.url, stateInBucket };
  if (!planOnly && stateInBucket) deployment.state.deleteFile();
  if (changes.length === 0 && stateInBucket) return { outcome: 'unchanged', ...plan };
  io.print(announcement(plan));
  if (planOnly) return { outcome: 'planned', ...plan };

  if (!yes) {
    await confirm(io, {
      question: `Apply this to account ${account} in ${region}?`,
      word: name,
      action: 'changed',
      withoutTerminal: 'To apply without a confirmation, add --yes.',
    });
  }
  for (const role of missing) await roles.create(role);
  // Terraform reports the parts of a change such as 'import and update' one by one.
  const steps = planned.changes.flatMap(({ action }) => action.split(' and ')).length;
  await deployment.apply((done) => io.info(`${done} of ${steps} done`));
  return { outcome: 'applied', ...plan };
}

function announcement({ changes, stateUrl, stateInBucket }: Omit<BootstrapResult, 'outcome'>): string {
  const rows = changes.map(({ action, type, path }) => [action, type, path]);
  const total = counted(changes.length, 'change') + (stateInBucket ? '' : `; then the state moves to ${stateUrl}`);
  return rows.length > 0 ? `${table(['action', 'type', 'name'], rows)}\n${total}` : total;
}

/** Otherwise, the state would have no place after the apply. */
async function refuseUnfitBucket(target: Target): Promise<void> {
  const { environment } = target;
  const { verdict, found, fix } = await checkBucket(target);
  if (verdict !== 'failure') return;
  throw new UserError(`${environment.name}: existing.stateBucket: ${found}. Nothing was changed. To continue:\n${fix}`);
}

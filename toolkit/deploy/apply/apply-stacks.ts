import { UserError } from '../../../constructs/user-error';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Plan, Progress, Terraform } from '../../clients/terraform';
import { vaultClient } from '../../clients/vault-connection';
import type { EnvironmentContext } from '../../context';
import { ApplyRecords } from '../../review/plan/apply-records';
import type { Plans } from '../../review/plan/saved-plans';
import { missingSecrets, requireSecrets } from '../../terraform/first-passwords';
import { runStacks } from '../../terraform/run-stacks';
import { counted } from '../../text';
import { applyReviewed } from './apply-reviewed';
import { refusePlan } from './refused-plans';
import type { Selection } from './selection';

/** What the stacks of one apply share. */
interface Run {
  readonly context: EnvironmentContext;
  readonly records: ApplyRecords;
  readonly saved: Plans | undefined;
  readonly approved: readonly string[];
}

/** Reads all saved plans, if the apply has any. @throws UserError before anything is applied, if a plan is refused. */
export async function checkSavedPlans(
  context: EnvironmentContext,
  { toApply, saved }: Selection,
  approved: readonly string[],
): Promise<void> {
  if (!saved) return;
  const passed = await runStacks(context, toApply, 'plan', async (terraform, stack) => {
    await terraform.init(stack);
    await terraform.withPlan(stack, (plan) => checkPlan(context, stack, plan, approved), saved.files.get(stack.name));
    return undefined;
  });
  if (!passed) throw new UserError('Nothing was applied.');
}

/** Checks, applies and records the plan of each stack. @throws UserError that names the applied stacks, if another one fails. */
export async function applyStacks(
  context: EnvironmentContext,
  { toApply, saved }: Selection,
  approved: readonly string[],
): Promise<void> {
  const run = { context, records: new ApplyRecords(context, context.stacks), saved, approved };
  const applied: string[] = [];
  const inits = new Map<SynthesizedStack, Promise<void>>();
  const initOnce = async (terraform: Terraform, stack: SynthesizedStack) => {
    if (!inits.has(stack)) inits.set(stack, terraform.init(stack));
    await inits.get(stack);
  };
  const isComplete = await runStacks(context, toApply, 'apply', async (terraform, stack, progress) => {
    await initOnce(terraform, stack);
    const changed = await applyStack(run, terraform, stack, (done) => {
      progress(done);
      // An apply mostly waits, so the next stacks get their providers meanwhile. Each reports a failure when its turn comes.
      for (const next of toApply) if (next.dependencies.includes(stack.name)) initOnce(terraform, next).catch(() => {});
    });
    applied.push(stack.name);
    return changed ? undefined : 'no changes';
  });
  if (isComplete) return;
  throw new UserError(
    `Applied ${counted(applied.length, 'stack')} of ${toApply.length}${applied.length > 0 ? `: ${applied.join(', ')}` : ''}. ` +
      'Fix the problem, then run the same command again. It continues with the others.',
  );
}

/** @returns whether anything changed */
async function applyStack(
  { context, records, saved, approved }: Run,
  terraform: Terraform,
  stack: SynthesizedStack,
  progress: Progress,
): Promise<boolean> {
  const currentInputs = await records.inputsOf(stack);
  const applyPlan = async (plan: Plan, isSaved: boolean) => {
    await checkPlan(context, stack, plan, approved);
    const inputs = isSaved ? saved?.inputs[stack.name] : currentInputs;
    if (plan.applyable === false) await records.record(stack, inputs);
    else await records.applying(stack, inputs, () => terraform.applyPlanned(stack, progress));
    return plan.applyable !== false;
  };
  const file = saved?.files.get(stack.name);
  if (file) return applyReviewed(terraform, stack, file, applyPlan);
  // A plan of a disposable environment is refused only for a missing secret, and reading one takes seconds.
  if (context.environment.disposable && missingSecrets(context.identity, [stack]).length === 0)
    return records.applying(stack, currentInputs, () => terraform.apply(stack, progress));
  return terraform.withPlan(stack, (plan) => applyPlan(plan, false));
}

async function checkPlan(
  context: EnvironmentContext,
  stack: SynthesizedStack,
  plan: Plan,
  approved: readonly string[],
): Promise<void> {
  if (!context.environment.disposable) await refusePlan(stack, plan, approved, () => vaultClient(context).vault);
  requireSecrets(context.identity, stack, plan);
}

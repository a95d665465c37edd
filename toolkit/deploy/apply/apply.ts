import { checkStacks, findingText } from '../../../checks/guardrails/check';
import { UserError } from '../../../constructs/user-error';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { wavesAmong } from '../../../synth/waves';
import { callerIn } from '../../clients/aws';
import { withStoredToken } from '../../clients/vault-connection';
import { confirm } from '../../confirm';
import type { EnvironmentContext } from '../../context';
import { refuseUnprepared } from '../../operate/resize/refuse-unprepared';
import { ApplyRecords } from '../../review/plan/apply-records';
import { refuseChanges } from '../../review/refused-changes';
import { counted, table } from '../../text';
import { requireTerraform } from '../../toolchain/terraform-tool';
import { refuseWithoutAccess } from '../cluster-access';
import { checkSavedPlans } from './apply-stacks';
import { applyKeepingRules } from './kept-rules';
import { refuseMissingRules } from './missing-rules';
import { type Selection, type SelectionOptions, selectStacks } from './selection';

export interface ApplyOptions extends SelectionOptions {
  /** Do not ask for confirmation. */
  readonly yes?: boolean;
  /** Construct paths of resources that hold data, and can be deleted or replaced. */
  readonly approve?: readonly string[];
}

/** Names of stacks, by what the apply did with them. */
export interface ApplyResult {
  /** Applied, or without changes. */
  readonly applied: readonly string[];
  /** Left out by the review, and still up to date. */
  readonly unaffected: readonly string[];
  /** Not applied, because they have no saved plan. */
  readonly needPlan: readonly string[];
  /** Not applied, because the caller is not logged in to Vault. */
  readonly needLogin: readonly string[];
}

/** Applies stacks of an environment, in the order of their dependencies. @throws UserError if it refuses, or if a stack fails. */
export async function apply(given: EnvironmentContext, options: ApplyOptions = {}): Promise<ApplyResult> {
  const { yes = false, approve = [] } = options;
  const context = { ...given, identity: await withStoredToken(given) };
  const selection = await selectStacks(context, options);

  refuseFindings(context, selection);
  refuseChanges(context, context.stacks);
  await checkPrerequisites(context, selection);
  await refuseMissingRules(context, selection);
  if (!yes) await confirmApply(context, selection);

  context.writeStacks();
  await checkSavedPlans(context, selection, approve);
  await applyKeepingRules(context, selection, approve);
  return resultOf(context, selection);
}

function refuseFindings({ project }: EnvironmentContext, { toApply }: Selection): void {
  const { findings } = checkStacks(toApply, project);
  if (findings.length > 0) throw new UserError(`Nothing was applied.\n${findings.map(findingText).join('\n')}`);
}

async function checkPrerequisites(context: EnvironmentContext, { toApply }: Selection): Promise<void> {
  await requireTerraform(context.io);
  const { arn } = await callerIn(context);
  refuseWithoutAccess(arn, context.stacks, toApply);
  await refuseUnprepared(context, toApply);
}

async function confirmApply({ environment, io }: EnvironmentContext, { toApply }: Selection): Promise<void> {
  const rows = wavesAmong(toApply).flatMap((wave, index) => wave.map((stack) => [index + 1, stack.name]));
  io.info(table(['wave', 'stack'], rows));
  await confirm(io, {
    question: `Apply ${counted(toApply.length, 'stack')} to account ${environment.account} in ${environment.region}?`,
    word: environment.name,
    action: 'applied',
    withoutTerminal: 'To apply without a confirmation, add --yes.',
  });
}

async function resultOf(context: EnvironmentContext, selection: Selection): Promise<ApplyResult> {
  const { toApply, withoutPlan, withoutLogin, saved } = selection;
  const names = (stacks: readonly SynthesizedStack[]) => stacks.map(({ name }) => name);
  // This apply or another one may have affected a stack that the review left out.
  const leftOut = withoutPlan.filter(({ name }) => saved?.leftOut.includes(name));
  const unaffected = await new ApplyRecords(context, context.stacks).upToDate(leftOut);
  return {
    applied: names(toApply),
    unaffected,
    needPlan: names(withoutPlan).filter((name) => !unaffected.includes(name)),
    needLogin: names(withoutLogin),
  };
}

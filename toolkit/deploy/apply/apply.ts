import { checkStacks, findingText } from '../../../checks/guardrails/check';
import type { Environment } from '../../../config/environment';
import { suggestion } from '../../../constructs/suggestion';
import { UserError } from '../../../constructs/user-error';
import { synthesizeOne } from '../../../synth/synthesize';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { wavesAmong } from '../../../synth/waves';
import { ambient, confirmByTyping } from '../../ambient';
import { callerIn, hasAssumed } from '../../clients/aws';
import { type Plan, terraformVersion } from '../../clients/terraform';
import { reach } from '../../clients/vault-connection';
import { refuseUnprepared } from '../../operate/resize/refuse-unprepared';
import { firstApply } from '../../own-vault';
import { ApplyRecords } from '../../review/plan/apply-records';
import { currentCommit, type PlanFiles, readPlans } from '../../review/plan/saved-plans';
import { refuseChanges } from '../../review/refused-changes';
import { missingSecrets, requireSecrets } from '../../terraform/first-passwords';
import { runStacks } from '../../terraform/run-stacks';
import { counted, table } from '../../text';
import { applyReviewed } from './apply-reviewed';
import { refusePlan } from './refused-plans';

interface ApplyOptions {
  readonly yes?: boolean;
  /** Apply the plans that `strongroom plan --save` saved. */
  readonly saved?: boolean;
  /** Digest of the saved plans that were reviewed. @default - the plans that were saved last */
  readonly digest?: string;
  /** Construct paths of resources that hold data, and can be deleted or replaced. */
  readonly approve?: readonly string[];
}

/** @param parts Names of stacks without the environment. Empty for all. */
export async function apply(name: string, parts: readonly string[], options: ApplyOptions): Promise<void> {
  const { environment, stacks, write } = synthesizeOne(name);
  const loggedIn = Boolean(process.env['VAULT_TOKEN']);
  const selected = select(environment, stacks, parts, loggedIn);
  const { digest } = options;
  if (digest !== undefined && !options.saved) throw new UserError('--digest is for saved plans. Add --saved.');
  const saved = options.saved ? await readPlans(environment, currentCommit(), digest) : undefined;
  const unreachable = stacks.find(
    (stack) => parts.length === 0 && saved?.files.has(stack.name) && !selected.includes(stack),
  );
  if (unreachable)
    throw new UserError(
      `Nothing was applied: the saved plan of ${unreachable.name} needs a token for Vault in VAULT_TOKEN.`,
    );
  const wanted = selected.filter((stack) => !saved || saved.files.has(stack.name));
  const { findings } = checkStacks(wanted);
  if (findings.length > 0) throw new UserError(`Nothing was applied.\n${findings.map(findingText).join('\n')}`);
  refuseChanges(ambient(), stacks);
  await terraformVersion();
  const { arn } = await callerIn(ambient(environment));
  refuseWithoutAccess(arn, stacks, wanted);
  await refuseUnprepared(ambient(environment), wanted);
  if (!options.yes) await confirm(environment, wanted);
  write();
  const allowed = async (stack: SynthesizedStack, plan: Plan) => {
    if (!environment.disposable) await refusePlan(stack, plan, options.approve ?? [], () => reach(stacks).vault);
    requireSecrets(ambient().identity, stack, plan);
  };
  if (saved) await checkAll(wanted, saved.files, allowed);
  const records = new ApplyRecords(environment, stacks);
  const applied: string[] = [];
  const inits = new Map<SynthesizedStack, Promise<void>>();
  const done = await runStacks(ambient(), wanted, 'apply', async (terraform, stack, progress) => {
    const init = (one: SynthesizedStack) => inits.get(one) ?? inits.set(one, terraform.init(one)).get(one)!;
    await init(stack);
    const onProgress = (done: number) => {
      progress(done);
      // An apply mostly waits, so the next stacks get their providers meanwhile. Each reports a failure when its turn comes.
      for (const next of wanted) if (next.dependencies.includes(stack.name)) init(next).catch(() => {});
    };
    const now = await records.inputsOf(stack);
    const applyPlan = async (plan: Plan, isSaved = false) => {
      await allowed(stack, plan);
      const inputs = isSaved ? saved?.inputs[stack.name] : now;
      if (plan.applyable === false) await records.record(stack, inputs);
      else await records.applying(stack, inputs, () => terraform.applyPlanned(stack, onProgress));
      return plan.applyable !== false;
    };
    const file = saved?.files.get(stack.name);
    let changed: boolean;
    if (file) changed = await applyReviewed(terraform, stack, file, applyPlan);
    // A plan of a disposable environment is refused only for a missing secret, and reading one takes seconds.
    else if (environment.disposable && missingSecrets(ambient().identity, [stack]).length === 0)
      changed = await records.applying(stack, now, () => terraform.apply(stack, onProgress));
    else changed = await terraform.withPlan(stack, (plan) => applyPlan(plan));
    applied.push(stack.name);
    return changed ? undefined : 'no changes';
  });
  if (!done) {
    throw new UserError(
      `Applied ${counted(applied.length, 'stack')} of ${wanted.length}${applied.length > 0 ? `: ${applied.join(', ')}` : ''}. ` +
        'Fix the problem, then run the same command again. It continues with the others.',
    );
  }
  // This apply or another one may have affected a stack that the review left out.
  const leftOut = selected.filter((stack) => saved?.leftOut.includes(stack.name));
  const upToDate = await records.upToDate(leftOut);
  if (upToDate.length > 0) console.log(`${counted(upToDate.length, 'stack')} left out as not affected.`);
  const left = selected.filter((stack) => !wanted.includes(stack) && !upToDate.includes(stack.name));
  if (left.length > 0) {
    process.exitCode = 2;
    console.log(
      `\nNo plan is saved of ${left.map((stack) => stack.name).join(', ')}. Save and review it: npx strongroom plan ${name} --save`,
    );
  }
  if (parts.length === 0 && !loggedIn) {
    const next = environment.existing.vault ? firstApply(name) : `First initialize Vault: npx strongroom init ${name}`;
    console.log(`\nThe stacks inside Vault need a login. ${next}`);
  }
}

/** Reads all saved plans. @throws UserError before anything is applied, if one cannot be applied. */
async function checkAll(
  stacks: readonly SynthesizedStack[],
  saved: PlanFiles,
  check: (stack: SynthesizedStack, plan: Plan) => Promise<void>,
): Promise<void> {
  const readable = await runStacks(ambient(), stacks, 'plan', async (terraform, stack) => {
    await terraform.init(stack);
    await terraform.withPlan(stack, (plan) => check(stack, plan), saved.get(stack.name));
    return undefined;
  });
  if (!readable) throw new UserError('Nothing was applied.');
}

/** Without a login to Vault, only what is outside it. The stack `bootstrap` has its own command. */
function select(
  { name }: Environment,
  stacks: readonly SynthesizedStack[],
  parts: readonly string[],
  loggedIn: boolean,
): readonly SynthesizedStack[] {
  const known = wavesAmong(stacks.filter(({ part }) => part !== 'bootstrap')).flat();
  const unknown = parts.find((part) => !known.some((stack) => stack.part === part));
  if (unknown) {
    const names = known.map(({ part }) => part);
    throw new UserError(`${name} has no stack '${unknown}' to apply. ${suggestion(unknown, names)}`);
  }
  const insideVault = (stack: SynthesizedStack) => stack.uses('vault');
  if (parts.length === 0) return known.filter((stack) => loggedIn || !insideVault(stack));
  const wanted = known.filter(({ part }) => parts.includes(part));
  const inside = wanted.find(insideVault);
  if (inside && !loggedIn)
    throw new UserError(`${inside.name} is inside Vault. Log in, and put the token into VAULT_TOKEN.`);
  return wanted;
}

/** @throws UserError if the caller could create the cluster, but then not use it. */
export function refuseWithoutAccess(
  caller: string,
  stacks: readonly SynthesizedStack[],
  wanted: readonly SynthesizedStack[],
): void {
  const inCluster = wanted.find((stack) => stack.uses('kubernetes'));
  const admins = stacks
    .flatMap((stack) => stack.resources('aws_eks_access_entry'))
    .filter(({ config }) => config['kubernetes_groups'] === undefined)
    .map(({ config }) => String(config['principal_arn']));
  // The owner of an existing cluster has its access entries.
  if (!inCluster || inCluster.environment.existing?.cluster || admins.some((arn) => hasAssumed(caller, arn))) return;
  throw new UserError(
    `${caller} has no access to the cluster, which ${inCluster.name} needs. Assume one of these roles first: ${admins.join(', ')}.`,
  );
}

async function confirm({ name, account, region }: Environment, stacks: readonly SynthesizedStack[]): Promise<void> {
  const rows = wavesAmong(stacks).flatMap((wave, index) => wave.map((stack) => [index + 1, stack.name]));
  console.error(table(['wave', 'stack'], rows));
  if (!process.stdin.isTTY) throw new UserError('Nothing was applied. To apply without a confirmation, add --yes.');
  await confirmByTyping(
    `Apply ${counted(stacks.length, 'stack')} to account ${account} in ${region}?`,
    name,
    'applied',
  );
}

import { UserError } from '../../../constructs/user-error';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { wavesAmong } from '../../../synth/waves';
import type { Progress } from '../../clients/terraform';
import { refusePlan } from '../../deploy/apply/refused-plans';
import type { Io } from '../../io';
import { type ChangedResource, changedResources } from '../../review/plan/changed-resource';
import { counted } from '../../text';
import { applyAsRoot, eachStack } from '../each-stack';
import type { LeftOut } from '../local/local-stacks';
import type { Sandbox } from '../sandbox';
import { addedObjects, affectedBy, type Change, changedStacks } from './affected';
import { approvedSteps, destroyStack, needsBreakGlassApply, performSteps } from './break-glass';

/** A change that was applied, and whose second plan was empty. */
export interface RehearsedChange {
  readonly changes: readonly ChangedResource[];
  /** Commands that someone must run as break-glass before the merge. */
  readonly breakGlass: readonly string[];
  /** What the rehearsal says nothing about. */
  readonly leftOut: readonly LeftOut[];
}

/** @throws UserError if CI cannot apply the change, or if the next plan is not empty. */
export async function rehearseChange(io: Io, sandbox: Sandbox, change: Change): Promise<RehearsedChange> {
  const changed = changedStacks(change);
  const base = await sandbox.prepare(change.before);
  const affected = affectedBy(changed, [...base.stacks, ...change.now]);
  const before = base.stacks.filter(({ name, part }) => affected.has(name) || part === 'vault');
  io.info('Applying the base as root');
  await applyAsRoot(io, sandbox, before);

  const { stacks, leftOut } = await sandbox.prepare(change.now, addedObjects(change));
  const now = stacks.filter(({ name }) => affected.has(name));
  // The init ceremony of a new environment applies this stack with the root token.
  if (before.length === 0)
    await applyAsRoot(
      io,
      sandbox,
      stacks.filter(({ part }) => part === 'vault'),
    );
  const breakGlass: string[] = [];
  const byHand = new Set<string>();
  for (const stack of wavesAmong(before).flat().reverse()) {
    const { name, part, environment } = stack;
    const token = await tokenWith(sandbox, 'break-glass');
    if (!stacks.some((kept) => kept.name === name)) {
      await destroyStack(sandbox, token, stack);
      breakGlass.push(`npx strongroom destroy ${environment.name} ${part}`);
      continue;
    }
    // Terraform would delete what the program still has, but is no longer local.
    const dropped = leftOut.filter((item) => item.stack === name && stack.at(item.address));
    await sandbox.terraform(token).forget(
      stack,
      dropped.map(({ address }) => address),
    );
    const steps = approvedSteps(change.before.find((declared) => declared.name === name)!, change.now);
    breakGlass.push(...(await performSteps(sandbox.client(token), steps)));
    if (!needsBreakGlassApply(steps)) continue;
    byHand.add(name);
    breakGlass.push(`npx strongroom apply ${environment.name} ${part}`);
  }

  io.info('Applying the working tree as ci-apply');
  const changes: ChangedResource[] = [];
  await eachStack(io, now, async (stack, progress) => {
    const policy = byHand.has(stack.name) ? 'break-glass' : 'ci-apply';
    const applied = await applyAs(sandbox, policy, stack, progress);
    changes.push(...applied);
    return `${counted(applied.length, 'change')}${policy === 'ci-apply' ? '' : ` as ${policy}`}`;
  });
  io.info('Planning again as ci-plan');
  await eachStack(io, now, (stack) => requireEmptyPlan(sandbox, stack));
  return { changes, breakGlass, leftOut: leftOut.filter(({ stack }) => changed.includes(stack)) };
}

async function applyAs(
  sandbox: Sandbox,
  policy: 'ci-apply' | 'break-glass',
  stack: SynthesizedStack,
  progress: Progress,
): Promise<readonly ChangedResource[]> {
  const token = await tokenWith(sandbox, policy);
  const terraform = sandbox.terraform(token);
  const plan = await terraform.plan(stack);
  const changes = changedResources(stack, plan);
  const approved = policy === 'break-glass' ? changes.map(({ path }) => `${stack.part}/${path}`) : [];
  if (!stack.environment.disposable) await refusePlan(stack, plan, approved, () => sandbox.client(token));
  if (plan.applyable !== false) await terraform.applyPlanned(stack, progress);
  return changes;
}

async function requireEmptyPlan(sandbox: Sandbox, stack: SynthesizedStack): Promise<string> {
  const plan = await sandbox.terraform(await tokenWith(sandbox, 'ci-plan')).plan(stack);
  const lines = changedResources(stack, plan).map(({ action, path, attributes }) =>
    `  ${action} ${path} ${attributes.map(({ name }) => name).join(', ')}`.trimEnd(),
  );
  if (lines.length === 0) return 'no changes';
  const problem = `${stack.name}: the second plan is not empty, so every later plan would show these changes. Write the values as Vault returns them.`;
  throw new UserError([problem, ...lines].join('\n'));
}

/** Logins of CI lack the policy `default`. If the project has no break-glass, the owner of the Vault takes its place. */
async function tokenWith({ vault }: Sandbox, policy: 'ci-apply' | 'ci-plan' | 'break-glass'): Promise<string> {
  const isCi = policy !== 'break-glass';
  if ((await vault.root.call('GET', `sys/policies/acl/${policy}`, { seconds: 30 })).status !== 200) {
    if (!isCi) return vault.rootToken;
    throw new UserError(
      `The base has no policy ${policy}, so CI cannot apply anything. To try the working tree, run without --base.`,
    );
  }
  const body = { policies: [policy], no_default_policy: isCi };
  return (await vault.root.expect('POST', 'auth/token/create', { body, seconds: 30 })).auth.client_token;
}

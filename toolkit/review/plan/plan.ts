import type { Project } from '../../../config/project';
import { suggestion } from '../../../constructs/suggestion';
import { UserError } from '../../../constructs/user-error';
import { defaultBranch, stacksAt } from '../../../synth/base-branch';
import { environmentNamed, synthesize } from '../../../synth/synthesize';
import type { Synthesis } from '../../../synth/synthesize-app';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { callerIn, hasCredentials } from '../../clients/aws';
import { withStoredToken } from '../../clients/vault-connection';
import type { Context } from '../../context';
import type { Identity } from '../../identity';
import { requireTerraform } from '../../toolchain/terraform-tool';
import { notAppliedIn } from './not-applied';
import { planStacks } from './plan-stacks';
import { type Review, review } from './review';
import { currentCommit } from './saved-plans';
import { synthesizedPlan } from './synthesized-plan';
import { hasChanges } from './words';

export interface PlanOptions {
  /** Environments and stacks, such as `dev` and `network`. @default - all environments that are not disposable */
  readonly names?: readonly string[];
  /** Save the plans for `strongroom apply --saved`. */
  readonly save?: boolean;
  /** Branch or commit to compare with, instead of what is deployed. */
  readonly base?: string;
  /** Branch or commit to compare with, for what Terraform does not plan here: the stack `bootstrap`, and unselected or removed stacks. */
  readonly since?: string;
  /** Plan only the stacks that differ from their last complete apply, and those that depend on them. */
  readonly affected?: boolean;
}

export interface PlanResult {
  readonly review: Review;
  /** Outcome of the selected stacks. It is `incomplete` if a stack cannot be planned, or if the changes of access are unknown. */
  readonly outcome: 'unchanged' | 'changed' | 'incomplete';
}

/** Reviews what an apply would change. Without a login to AWS, it compares the program with the default branch. */
export async function plan(context: Context, options: PlanOptions = {}): Promise<PlanResult> {
  const { project, identity } = context;
  const { names = [], save, since, affected = false } = options;
  if (since !== undefined && (save || options.base !== undefined))
    throw new UserError('--since cannot be used with --save or --base. Choose one.');
  if (save && options.base !== undefined)
    throw new UserError('--save needs plans of Terraform, which --base does not make.');
  if (affected && options.base !== undefined)
    throw new UserError('--affected chooses plans of Terraform, which --base does not make.');
  const commit = save ? currentCommit(project) : undefined;
  const synthesis = synthesizeFor(project, names);
  // The stack `bootstrap` has a command of its own. Without credentials, it is compared like the others.
  const deployed = select(names, synthesis, options.base !== undefined);
  const base =
    options.base ?? (save || (await hasCredentials(identity)) ? undefined : (since ?? defaultBranch(project)));
  if (base !== undefined) return compared(context, select(names, synthesis, true), synthesis, base);
  const loggedIn = { ...context, identity: await identityFor(identity, deployed) };
  return planned(loggedIn, deployed, synthesis, affected, commit, since);
}

/** The token that `vault login` stored belongs to one Vault, so it is used only for the stacks of one environment. */
async function identityFor(identity: Identity, stacks: readonly SynthesizedStack[]): Promise<Identity> {
  const insideVault = stacks.filter((stack) => stack.uses('vault'));
  const environments = new Set(insideVault.map(({ environment }) => environment.name));
  return environments.size === 1 ? withStoredToken({ identity, stacks: insideVault }) : identity;
}

/** Synthesizes all environments, or the only one that the names mean. */
function synthesizeFor(project: Project, names: readonly string[]): Synthesis {
  const { environments } = project;
  const isIn = (environment: string) => (name: string) => `${name}-`.startsWith(`${environment}-`);
  const [environment, ...others] = environments.map(({ name }) => name).filter((name) => names.some(isIn(name)));
  const isOnly = environment && others.length === 0 && (names.includes(environment) || names.every(isIn(environment)));
  return synthesize({ project, ...(isOnly && { environment }) });
}

/** Selects stacks by full name, or by environment and name of the stack there. */
function select(
  names: readonly string[],
  { stacks, environments: existing }: Synthesis,
  withBootstrap: boolean,
): readonly SynthesizedStack[] {
  const given = (nameOf: (stack: SynthesizedStack) => string) =>
    names.filter((name) => stacks.some((stack) => nameOf(stack) === name));
  const environments = given(({ environment }) => environment.name);
  const parts = given(({ part }) => part);
  const full = given(({ name }) => name);
  const unknown = names.find((name) => ![...environments, ...parts, ...full].includes(name));
  if (unknown !== undefined) {
    const all = existing.map(({ name }) => name);
    const known = [...all, ...stacks.flatMap(({ name, part }) => [name, part])];
    const others = `Use ${all.join(', ')}, or a stack such as network.`;
    throw new UserError(`There is no environment or stack '${unknown}'. ${suggestion(unknown, known, others)}`);
  }
  const bootstrap = stacks.find(
    ({ name, part }) => part === 'bootstrap' && (full.includes(name) || parts.includes(part)),
  );
  if (bootstrap && !withBootstrap) {
    const { name, environment } = bootstrap;
    throw new UserError(`${name} has a command of its own: npx strongroom bootstrap ${environment.name} --plan.`);
  }
  return stacks.filter(({ name, part, environment }) => {
    if (part === 'bootstrap' && !withBootstrap) return false;
    if (full.includes(name)) return true;
    const isMeant = environments.length > 0 ? environments.includes(environment.name) : !environment.disposable;
    return isMeant && (parts.length > 0 ? parts.includes(part) : environments.length > 0 || full.length === 0);
  });
}

/** Reviews the difference from another branch. */
function compared(
  { project, io }: Context,
  wanted: readonly SynthesizedStack[],
  { stacks, environments }: Synthesis,
  base: string,
): PlanResult {
  const old = stacksAt(project, base, io.info);
  const left = inSameEnvironments(wanted, stacks);
  const reviewed = { ...review(left, new Map(differences(wanted, old)), removed(old, left, environments)), base };
  return { review: reviewed, outcome: outcomeOf(reviewed) };
}

function differences(wanted: readonly SynthesizedStack[], old: readonly SynthesizedStack[]) {
  const before = (stack: SynthesizedStack) => old.find(({ name }) => name === stack.name);
  return wanted.map((one) => [one.name, { plan: synthesizedPlan(before(one), one) }] as const);
}

/** Old stacks that the reviewed environments no longer have, and those of removed environments. */
function removed(
  old: readonly SynthesizedStack[],
  reviewed: readonly SynthesizedStack[],
  all: Synthesis['environments'],
) {
  const others = all.filter((one) => !reviewed.some(({ environment }) => environment === one));
  return old.filter(
    ({ name, environment }) =>
      !reviewed.some((stack) => stack.name === name) && !others.some((other) => other.name === environment.name),
  );
}

/** Reviews plans of Terraform. @param saveAs Commit to save them for. @default - they are not saved */
async function planned(
  context: Context,
  selected: readonly SynthesizedStack[],
  { environments, stacks, write }: Synthesis,
  affected: boolean,
  saveAs?: string,
  since?: string,
): Promise<PlanResult> {
  const { project, identity, io } = context;
  // The Vault of a recovery environment is empty until a failover, so nobody can log in to it.
  const standsBy = (stack: SynthesizedStack) =>
    stack.uses('vault') &&
    !identity.variables['VAULT_TOKEN'] &&
    environmentNamed(environments, stack.environment.name).seal.replicaOf !== undefined;
  const wanted = selected.filter((stack) => !standsBy(stack));
  for (const { name } of selected.filter(standsBy)) io.info(`${name} is left out: its Vault waits for a failover.`);
  const old = since === undefined ? undefined : stacksAt(project, since, io.info);
  await requireTerraform(io);
  const concerned = environments.filter((one) => wanted.some(({ environment }) => environment === one));
  await Promise.all(concerned.map((environment) => callerIn({ identity, environment })));
  write();
  const { outcomes, leftOut, saved } = await planStacks(context, concerned, stacks, wanted, { affected, saveAs });
  const left = inSameEnvironments(wanted, stacks);
  const covered = new Set([
    ...leftOut,
    ...[...outcomes].flatMap(([name, outcome]) => ('problem' in outcome ? [] : name)),
  ]);
  const unplanned = left.filter(({ name }) => !covered.has(name));
  const sinceBase = new Map(old && differences(unplanned, old));
  const notApplied = (
    await Promise.all(
      concerned.map((environment) => notAppliedIn({ ...context, environment }, stacks, covered, sinceBase)),
    )
  ).flat();
  const reviewWith = (others: readonly { readonly name: string }[]): Review => {
    const compared = [...sinceBase].filter(([name]) => others.some((stack) => stack.name === name));
    return review(left, new Map([...outcomes, ...compared]), removed(old ?? [], left, environments), leftOut);
  };
  const bootstrap = left.filter(({ part }) => part === 'bootstrap');
  const changed = notApplied.filter(({ changes }) => changes);
  // The other stacks add facts. Pipelines decide by `stacks` and by the exit code what they apply.
  const ofSelected = reviewWith(bootstrap);
  return {
    review: {
      ...(changed.length > 0 ? reviewWith([...bootstrap, ...changed]) : ofSelected),
      stacks: ofSelected.stacks,
      ...(affected && { leftOut }),
      notApplied,
      ...(saved && { saved }),
    },
    outcome: outcomeOf(ofSelected),
  };
}

/** All stacks of the environments that `some` are in. */
function inSameEnvironments(
  some: readonly SynthesizedStack[],
  stacks: readonly SynthesizedStack[],
): readonly SynthesizedStack[] {
  return stacks.filter(({ environment }) => some.some((one) => one.environment === environment));
}

function outcomeOf({ stacks, losses, accessUnknown }: Review): PlanResult['outcome'] {
  if (accessUnknown.length > 0 || stacks.some(({ problem }) => problem !== undefined)) return 'incomplete';
  const differs = losses.length > 0 || stacks.some((stack) => hasChanges(stack) || stack.afterWave !== undefined);
  return differs ? 'changed' : 'unchanged';
}

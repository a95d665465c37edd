import { readFileSync } from 'node:fs';
import type { Environment } from '../../../config/environment';
import { UserError } from '../../../constructs/user-error';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { wavesAmong } from '../../../synth/waves';
import type { Terraform } from '../../clients/terraform';
import { wayOutOf } from '../../clients/terraform-failure';
import type { Context } from '../../context';
import { logFolderOf } from '../../paths';
import { runStacks } from '../../terraform/run-stacks';
import { ApplyRecords, type Inputs } from './apply-records';
import { losesLookedUp, mendedBy, type PlannedStack, waitsFor } from './planned-stack';
import { savePlans } from './saved-plans';

interface Options {
  /** Leave out the stacks that no change affects. */
  readonly affected: boolean;
  /** Commit to save the plans for. Undefined if they are not saved. */
  readonly saveAs: string | undefined;
}

interface PlannedStacks {
  /** By name of stack. */
  readonly outcomes: ReadonlyMap<string, PlannedStack>;
  /** Names of the stacks that no change affects. They have no outcome. */
  readonly leftOut: readonly string[];
  /** Digests of the saved plans, by environment. */
  readonly saved?: Readonly<Record<string, string>>;
}

/** Plans stacks with Terraform. @param all All stacks of the environments. Their files must be written. */
export async function planStacks(
  context: Context,
  environments: readonly Environment[],
  all: readonly SynthesizedStack[],
  wanted: readonly SynthesizedStack[],
  { affected, saveAs }: Options,
): Promise<PlannedStacks> {
  const records = new Map(
    environments.map((environment) => [environment.name, new ApplyRecords({ ...context, environment }, all)]),
  );
  const within = (name: string) => wanted.filter(({ environment }) => environment.name === name);
  const upToDate = affected ? await Promise.all([...records].map(([name, own]) => own.upToDate(within(name)))) : [];
  const chosen = withReaders(wanted, new Set(upToDate.flat()));
  const outcomes = new Map<string, PlannedStack>();
  const files = new Map<string, Uint8Array>();
  const inputs: Record<string, Inputs | undefined> = {};
  const done = await runStacks(context, chosen, 'plan', async (terraform, stack) => {
    if (saveAs) inputs[stack.name] = await records.get(stack.environment.name)!.inputsOf(stack);
    let failure: UserError | undefined;
    const keep = (file: string) => saveAs && files.set(stack.name, readFileSync(file));
    const outcome = await planOne(context, terraform, stack, outcomes, keep, (error) => {
      failure = error;
    });
    outcomes.set(stack.name, outcome);
    if ('problem' in outcome) throw failure ?? new UserError(`${stack.name}: ${outcome.problem}`);
    return 'waitsFor' in outcome ? `after ${outcome.waitsFor.join(', ')}` : undefined;
  });
  for (const stack of wanted.filter(({ name }) => !outcomes.has(name))) {
    const earlier = losesLookedUp(stack, outcomes);
    if (earlier.length > 0) outcomes.set(stack.name, { waitsFor: earlier });
  }
  const leftOut = wanted.map(({ name }) => name).filter((name) => !outcomes.has(name));
  if (saveAs && !done) context.io.info('Nothing was saved, because not all stacks could be planned.');
  if (!saveAs || !done) return { outcomes, leftOut };
  const saved: Record<string, string> = {};
  for (const environment of environments) {
    const own = new Set(within(environment.name).map(({ name }) => name));
    saved[environment.name] = await savePlans({ ...context, environment }, saveAs, {
      files: new Map([...files].filter(([name]) => own.has(name))),
      inputs: Object.fromEntries(Object.entries(inputs).filter(([name]) => own.has(name))),
      leftOut: leftOut.filter((name) => own.has(name)),
    });
  }
  return { outcomes, leftOut, saved };
}

/** The stacks that are not up to date, and those that read their outputs. */
function withReaders(stacks: readonly SynthesizedStack[], upToDate: ReadonlySet<string>): readonly SynthesizedStack[] {
  const chosen = new Set<string>();
  for (const stack of wavesAmong(stacks).flat()) {
    const states = JSON.stringify(stack.data('terraform_remote_state').map(({ config }) => config));
    const reads = stack.dependencies.some((name) => chosen.has(name) && states.includes(`/${name}/`));
    if (reads || !upToDate.has(stack.name)) chosen.add(stack.name);
  }
  return stacks.filter(({ name }) => chosen.has(name));
}

async function planOne(
  { project, identity }: Context,
  terraform: Terraform,
  stack: SynthesizedStack,
  planned: ReadonlyMap<string, PlannedStack>,
  onFile: (file: string) => void,
  onFailure: (error: UserError) => void,
): Promise<PlannedStack> {
  const earlier = waitsFor(stack, planned);
  if (earlier.length > 0) return { waitsFor: earlier };
  if (!identity.variables['VAULT_TOKEN'] && stack.uses('vault')) {
    return { problem: 'It is inside Vault. Log in, and put the token into VAULT_TOKEN.' };
  }
  try {
    await terraform.init(stack);
    return await terraform.withPlan(stack, async (plan, file) => {
      onFile(file);
      return { plan };
    });
  } catch (error) {
    const output = String((error as Error).cause);
    const first = mendedBy(stack, planned, output);
    if (first.length > 0) return { waitsFor: first };
    // A review is published, so only the terminal gets Terraform's own words. Other errors can quote the plan.
    if (error instanceof UserError) onFailure(error);
    const problem = `Terraform cannot plan it. The reason is in ${logFolderOf(project)}/${stack.name}.log.`;
    return { problem: [problem, wayOutOf(output)].filter(Boolean).join(' ') };
  }
}

import { refusalLines } from '../../../checks/changes/refusal';
import { refusalsSince } from '../../../checks/changes/refusals';
import { wasUndeployable } from '../../../checks/changes/undeployed';
import type { Project } from '../../../config/project';
import { UserError } from '../../../constructs/user-error';
import { stacksAt } from '../../../synth/base-branch';
import { readRecord } from '../../../synth/record';
import { environmentNamed, synthesizeOne } from '../../../synth/synthesize';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Context } from '../../context';
import { pipelineEnvironments } from '../../deploy/ci/environments';
import { mountsOf } from '../local/mounts';
import { providePrograms } from '../programs';
import { Sandbox } from '../sandbox';
import { changedStacks } from './affected';
import { type RehearsedChange, rehearseChange } from './rehearse-change';

export interface RehearsalOptions {
  /** Branch or commit. */
  readonly base: string;
  /** @default - the environments that pipelines deploy, or all if there is none */
  readonly environment?: string | undefined;
}

export interface Rehearsal {
  readonly environment: string;
  /** @default - nothing inside Vault has changed */
  readonly change?: RehearsedChange;
}

/**
 * Applies the base to a throw-away Vault, and then the working tree as CI would. It starts nothing for an unchanged environment.
 *
 * @throws UserError if a change is not approved, cannot be applied, or leaves a plan that is not empty.
 */
export async function rehearse(context: Context, options: RehearsalOptions): Promise<readonly Rehearsal[]> {
  const { project, io } = context;
  const chosen = options.environment === undefined ? pipelineEnvironments(project) : [options.environment];
  const names = chosen.length > 0 ? chosen : project.environments.map(({ name }) => name);
  const declared = new Map(names.map((name) => [name, synthesizeOne(name, project).stacks]));
  const refusals = refusalsSince(readRecord(project.root), project.environments, [...declared.values()].flat());
  if (refusals.length > 0) throw new UserError(['Nothing was rehearsed.', ...refusalLines(refusals)].join('\n'));
  const base = stacksAt(project, options.base, io.info);
  const rehearsals: Rehearsal[] = [];
  for (const [environment, now] of declared) {
    const before = base.filter((stack) => stack.environment.name === environment);
    const stacks = {
      before,
      now: recordsRemovals(project, environment) ? now : keepingRules(project, environment, before),
    };
    const changed = changedStacks(stacks);
    if (changed.length === 0) {
      rehearsals.push({ environment });
      continue;
    }
    io.info(`Rehearsing the changes of ${changed.join(', ')}`);
    const change = await Sandbox.run(await providePrograms(context), (sandbox) => rehearseChange(io, sandbox, stacks));
    rehearsals.push({ environment, change });
  }
  return rehearsals;
}

/** Only an approval records a removed mount, and some environments need no approvals. */
function recordsRemovals({ root, environments }: Project, name: string): boolean {
  const environment = environmentNamed(environments, name);
  return !environment.disposable && !wasUndeployable(readRecord(root).fields[name] ?? {}, environment);
}

/** Synthesizes an environment in which CI keeps its rules for the mounts of the base, as it does during `apply`. */
function keepingRules(project: Project, name: string, base: readonly SynthesizedStack[]): readonly SynthesizedStack[] {
  const types = Object.fromEntries(mountsOf(base).created.map(({ path, type }) => [path, type]));
  return synthesizeOne(name, { ...project, removedMounts: { [name]: types } }).stacks;
}

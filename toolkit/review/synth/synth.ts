import { checkStacks, type PlacedFinding } from '../../../checks/guardrails/check';
import type { Waiver } from '../../../config/waiver';
import { environmentNamed, synthesize } from '../../../synth/synthesize';
import type { Context } from '../../context';
import { writeSynthesizedFiles } from '../../project/generated/generated-files';
import { refuseChanges } from '../refused-changes';
import { type Outcome, outcomeOf } from './report';

export interface SynthOptions {
  /** The only environment to report. @default - all environments */
  readonly env?: string | undefined;
}

export interface SynthResult {
  readonly written: boolean;
  readonly outdir: string;
  readonly outcomes: readonly Outcome[];
  /** Findings of all environments, also of those that are not reported. */
  readonly findings: readonly PlacedFinding[];
  readonly unusedWaivers: readonly Waiver[];
}

/** Writes the stacks of all environments. Writes nothing if a guardrail has a finding. */
export async function synth(context: Context, { env }: SynthOptions = {}): Promise<SynthResult> {
  const { project } = context;
  // An unknown name is refused before the synthesis, which takes seconds.
  const wanted = env === undefined ? project.environments : [environmentNamed(project.environments, env)];
  const synthesis = synthesize({ project });
  const result = checkStacks(synthesis.stacks, project);
  const written = result.findings.length === 0;
  if (written) {
    refuseChanges(context, synthesis.stacks);
    writeSynthesizedFiles(project, synthesis.stacks);
    synthesis.write();
  }

  const outcomes = wanted.map((environment) => outcomeOf(environment, project, synthesis, result, new Date()));
  return { written, outdir: synthesis.outdir, outcomes, findings: result.findings, unusedWaivers: result.unused };
}

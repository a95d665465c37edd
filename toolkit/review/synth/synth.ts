import { join } from 'node:path';
import { checkStacks, findingText, type PlacedFinding } from '../../../checks/guardrails/check';
import { colour } from '../../../cli/terminal/colour';
import { loadProject } from '../../../synth/load-project';
import { environmentNamed, synthesize } from '../../../synth/synthesize';
import { ambient } from '../../ambient';
import { writeSynthesizedFiles } from '../../project/generated/generated-files';
import { counted } from '../../text';
import { refuseChanges } from '../refused-changes';
import { type EnvironmentReport, outcomeOf } from './report';
import { detailLines, summaryLines } from './text';

interface SynthOptions {
  readonly env?: string;
  readonly details?: boolean;
  readonly json?: boolean;
}

/** Writes the stacks of all environments. If a guardrail has a finding, writes nothing and exits with 2. */
export function synth({ env, details = env !== undefined, json }: SynthOptions): void {
  const project = loadProject();
  // An unknown name is refused before the synthesis, which takes seconds.
  const wanted = env === undefined ? project.environments : [environmentNamed(project.environments, env)];
  const synthesis = synthesize({ project });
  const { outdir } = synthesis;
  const result = checkStacks(synthesis.stacks, project);
  const accepted = result.findings.length === 0;
  if (accepted) {
    refuseChanges(ambient(), synthesis.stacks);
    writeSynthesizedFiles(project, synthesis.stacks);
    synthesis.write();
  } else process.exitCode = 2;

  const outcomes = wanted.map((environment) => outcomeOf(environment, project, synthesis, result, new Date()));
  const reports = outcomes.map(({ report }) => report);
  if (json) {
    console.log(JSON.stringify(reports, null, 2));
    return;
  }
  console.log(`${(details ? detailLines : summaryLines)(outcomes, project.waivers).join('\n')}\n`);
  for (const { rule, at } of result.unused) {
    const open = result.findings.find(({ guardrail }) => guardrail.id === rule);
    const instead = open
      ? `A path begins with its stack, as in '${open.path}'.`
      : 'Delete it from strongroom.config.ts.';
    console.log(colour.yellow(`The waiver of ${rule} at '${at}' matches no finding. ${instead}`));
  }
  console.log(totalOf(reports, result.findings));
  console.log(
    accepted
      ? `Terraform reads ${join(outdir, 'stacks', '<stack>', 'cdk.tf.json')}\nin the order of ${join(outdir, 'manifest.json')}`
      : `Nothing was written to ${outdir}\nFix the findings, or waive them in strongroom.config.ts.`,
  );
}

function totalOf(reports: readonly EnvironmentReport[], findings: readonly PlacedFinding[]): string {
  const stacks = reports.flatMap((report) => report.stacks);
  const resources = stacks.reduce((sum, stack) => sum + stack.resources, 0);
  const verdict = (findings.length > 0 ? colour.red : colour.green)(counted(findings.length, 'finding'));
  const size = [
    counted(reports.length, 'environment'),
    counted(stacks.length, 'stack'),
    counted(resources, 'resource'),
  ];
  return [...findings.map(findingText), [...size, verdict].join(', ')].join('\n');
}

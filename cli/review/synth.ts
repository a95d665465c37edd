import { join } from 'node:path';
import { findingText, type PlacedFinding } from '../../checks/guardrails/check';
import type { EnvironmentReport } from '../../toolkit/review/synth/report';
import { type SynthOptions, synth } from '../../toolkit/review/synth/synth';
import { counted } from '../../toolkit/text';
import { projectContext } from '../context';
import { colour } from '../terminal/colour';
import { detailLines, summaryLines } from './synth-text';

interface SynthFlags extends SynthOptions {
  readonly details?: boolean;
  readonly json?: boolean;
}

/** Exits with 2 if a guardrail has a finding. */
export async function synthCommand({ env, details = env !== undefined, json }: SynthFlags): Promise<void> {
  const context = projectContext();
  const { written, outdir, outcomes, findings, unusedWaivers } = await synth(context, { env });
  if (!written) process.exitCode = 2;
  const reports = outcomes.map(({ report }) => report);
  if (json) {
    console.log(JSON.stringify(reports, null, 2));
    return;
  }
  console.log(`${(details ? detailLines : summaryLines)(outcomes, context.project.waivers).join('\n')}\n`);
  for (const { rule, at } of unusedWaivers) {
    const open = findings.find(({ guardrail }) => guardrail.id === rule);
    const instead = open
      ? `A path begins with its stack, as in '${open.path}'.`
      : 'Delete it from strongroom.config.ts.';
    console.log(colour.yellow(`The waiver of ${rule} at '${at}' matches no finding. ${instead}`));
  }
  console.log(totalOf(reports, findings));
  console.log(
    written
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

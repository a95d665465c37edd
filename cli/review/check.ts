import { requireProjectRoot } from '../../synth/project-root';
import { type CheckOptions, check } from '../../toolkit/review/check/check';
import { hasPassed } from '../../toolkit/review/check/report';
import { caller } from '../caller';
import { colour } from '../terminal/colour';
import { jsonOf, textOf } from './check-output';

/** Exits with 2 if a guardrail has a finding, and with 1 if another check fails. */
export async function checkCommand({
  json,
  ...options
}: Omit<CheckOptions, 'root'> & { readonly json?: boolean }): Promise<void> {
  const report = await check(caller(), { ...options, root: requireProjectRoot() });
  if (json) console.log(JSON.stringify(jsonOf(report), null, 2));
  else if (report.synthesized || report.typeErrors.length > 0) console.log(textOf(report, options.write ?? false));
  for (const warning of report.warnings) console.error(colour.yellow(`Warning: ${warning}`));
  if (!hasPassed(report)) process.exitCode = report.findings.length > 0 ? 2 : 1;
  if (report.failure !== undefined) throw report.failure;
}

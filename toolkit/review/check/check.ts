import { refusalsSince } from '../../../checks/changes/refusals';
import { synthesizeApproved } from '../../../checks/changes/removed-mounts';
import { stillUndeployable } from '../../../checks/changes/undeployed';
import { checkStacks } from '../../../checks/guardrails/check';
import { colour } from '../../../cli/terminal/colour';
import { UserError } from '../../../constructs/user-error';
import { loadProject } from '../../../synth/load-project';
import { findProjectRoot } from '../../../synth/project-root';
import { missingChecksums } from '../../../synth/provider-checksums';
import { readRecord } from '../../../synth/record';
import { generatedFiles, staleGeneratedFiles } from '../../project/generated/generated-files';
import { writeFiles } from '../../project/generated/stale-files';
import { unapproved } from './approvals';
import { exitCodeOf, hasMistakes, jsonOf, type Report, textOf } from './report';
import { typeErrors } from './types';

interface CheckOptions {
  readonly write?: boolean;
  readonly approve?: readonly string[];
  readonly json?: boolean;
}

/** Checks everything that needs no credentials. Exits with 2 if a guardrail has a finding, and with 1 if another check fails. */
export async function check({ write = false, approve = [], json }: CheckOptions): Promise<void> {
  if (approve.length > 0 && !write) {
    throw new UserError('--approve is for --write, which records the change. Add --write.');
  }
  // Outside a project, loading it says what to do.
  const root = findProjectRoot() ?? loadProject().root;
  // The compiler is another process, and runs during the synthesis.
  const compiling = typeErrors(root);
  console.error('Checking the types and the stacks of all environments');
  const [{ failure, ...found }, errors] = [checkedStacks(approve), await compiling];
  const before = { ...found, typeErrors: errors, written: false };
  const report = { ...before, written: write && !hasMistakes(before) };
  if (report.written) writeFiles(root, report.stale);

  if (json) console.log(JSON.stringify(jsonOf(report), null, 2));
  else if (report.synthesized || errors.length > 0) console.log(textOf(report, write));
  const warning = report.synthesized && missingChecksums(root);
  if (warning) console.error(colour.yellow(`Warning: ${warning}`));
  process.exitCode = exitCodeOf(report);
  // The compiler has explained such an error better.
  const isExplained = errors.length > 0 && (failure instanceof TypeError || failure instanceof ReferenceError);
  if (!report.synthesized && !isExplained) throw failure;
}

/** Returns an error instead of throwing it, so that errors of types are shown even if the configuration cannot be loaded. */
function checkedStacks(
  approvals: readonly string[],
): Omit<Report, 'typeErrors' | 'written'> & { readonly failure?: unknown } {
  try {
    const loaded = loadProject();
    const recorded = readRecord(loaded.root);
    const { project, stacks } = synthesizeApproved(loaded, recorded, approvals);
    const refusals = refusalsSince(recorded, project.environments, stacks);
    return {
      synthesized: true,
      findings: checkStacks(stacks, project).findings,
      refusals: unapproved(refusals, approvals),
      stale: staleGeneratedFiles(project.root, generatedFiles(project, stacks, stillUndeployable(recorded, project))),
    };
  } catch (failure) {
    return { synthesized: false, findings: [], refusals: [], stale: [], failure };
  }
}

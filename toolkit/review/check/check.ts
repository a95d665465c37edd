import { refusalsSince } from '../../../checks/changes/refusals';
import { synthesizeApproved } from '../../../checks/changes/removed-mounts';
import { stillUndeployable } from '../../../checks/changes/undeployed';
import { checkStacks } from '../../../checks/guardrails/check';
import { UserError } from '../../../constructs/user-error';
import { projectAt } from '../../../synth/load-project';
import { missingChecksums } from '../../../synth/provider-checksums';
import { readRecord } from '../../../synth/record';
import type { Caller } from '../../context';
import { generatedFiles, staleGeneratedFiles } from '../../project/generated/generated-files';
import { writeFiles } from '../../project/generated/stale-files';
import { unapproved } from './approvals';
import { hasMistakes, type Report } from './report';
import { typeErrors } from './types';

export interface CheckOptions {
  /** Folder of the project. The check loads the project itself, to report the type errors of a project that cannot be loaded. */
  readonly root: string;
  readonly write?: boolean;
  readonly approve?: readonly string[];
}

/** Checks everything that needs no credentials. */
export async function check(
  { io }: Pick<Caller, 'io'>,
  { root, write = false, approve = [] }: CheckOptions,
): Promise<Report> {
  if (approve.length > 0 && !write) {
    throw new UserError('--approve is for --write, which records the change. Add --write.');
  }
  // The compiler is another process, and runs during the synthesis.
  const compiling = typeErrors(root);
  io.info('Checking the types and the stacks of all environments');
  const [{ failure, ...found }, errors] = [checkedStacks(root, approve), await compiling];
  const isExplained = errors.length > 0 && (failure instanceof TypeError || failure instanceof ReferenceError);
  const report = { ...found, ...(!isExplained && { failure }), typeErrors: errors, written: false, warnings: [] };
  const written = write && !hasMistakes(report);
  if (written) writeFiles(root, report.stale);
  const warning = report.synthesized && missingChecksums(root);
  return { ...report, written, warnings: warning ? [warning] : [] };
}

/** Returns an error instead of throwing it, so that errors of types are shown even if the configuration cannot be loaded. */
function checkedStacks(
  root: string,
  approvals: readonly string[],
): Omit<Report, 'typeErrors' | 'written' | 'warnings'> {
  try {
    const loaded = projectAt(root);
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

import type { Refusal } from '../../../checks/changes/refusal';
import type { PlacedFinding } from '../../../checks/guardrails/check';
import type { StaleFile } from '../../project/generated/stale-files';

/** What `strongroom check` has found. */
export interface Report {
  readonly typeErrors: readonly string[];
  /** Whether the other checks have run. */
  readonly synthesized: boolean;
  /** The error that stopped the other checks, unless the type errors explain it better. */
  readonly failure?: unknown;
  readonly findings: readonly PlacedFinding[];
  /** Without those that were approved. */
  readonly refusals: readonly Refusal[];
  readonly stale: readonly StaleFile[];
  /** Whether the stale files are up to date now. */
  readonly written: boolean;
  /** Problems that fail no check. */
  readonly warnings: readonly string[];
}

/** Whether something stops `--write`. */
export function hasMistakes({ typeErrors, synthesized, findings, refusals, stale }: Report): boolean {
  return (
    !synthesized || typeErrors.length + findings.length + refusals.length > 0 || stale.some(({ conflict }) => conflict)
  );
}

/** Whether the project has no mistake, and its generated files are up to date. */
export function hasPassed(report: Report): boolean {
  return !hasMistakes(report) && (report.stale.length === 0 || report.written);
}

import { refusalLines } from '../../checks/changes/refusal';
import { findingText } from '../../checks/guardrails/check';
import { groupBy } from '../../constructs/vault/acl/group-by';
import { accessChanges } from '../../toolkit/project/generated/from-stacks';
import type { StaleFile } from '../../toolkit/project/generated/stale-files';
import { hasMistakes, hasPassed, type Report } from '../../toolkit/review/check/report';
import { counted } from '../../toolkit/text';
import { colour } from '../terminal/colour';

export function jsonOf(report: Report): object {
  const { typeErrors, synthesized, findings, refusals, stale, written } = report;
  return {
    passed: hasPassed(report),
    typeErrors,
    synthesized,
    findings: findings.map(({ guardrail, path, fix }) => ({ rule: guardrail.id, at: path, why: guardrail.why, fix })),
    refusals,
    staleFiles: stale.map((file) => ({ path: file.path, action: file.conflict ? 'refuse' : actionOf(file) })),
    accessChanges: changesOfAccess(stale),
    written,
  };
}

/** One line for each check, with its details below it. @param write Whether the user has asked for `--write`. */
export function textOf(report: Report, write: boolean): string {
  const { typeErrors, synthesized, findings, refusals, stale, written } = report;
  const failed = (count: number, noun: string) => count > 0 && colour.red(counted(count, noun));
  const types = section('types', failed(typeErrors.length, 'error'), typeErrors);
  if (!synthesized) return [...types, 'The other checks could not run.'].join('\n');
  const files = written ? colour.green(`${counted(stale.length, 'file')} updated`) : failed(stale.length, 'stale file');
  return [
    ...types,
    ...section('guardrails', failed(findings.length, 'finding'), findings.map(findingText)),
    ...section('changes', failed(refusals.length, 'refusal'), refusalLines(refusals)),
    ...section('generated files', stale.length > 0 && files, fileLines(stale)),
    ...lastLine(report, write),
  ].join('\n');
}

function section(title: string, result: string | false, details: readonly string[]): readonly string[] {
  return [`${title.padEnd(17)}${result || colour.green('ok')}`, ...details.map((text) => text.replace(/^/gm, '  '))];
}

function lastLine(report: Report, write: boolean): readonly string[] {
  if (hasMistakes(report)) return write ? ['Nothing was written.'] : [];
  if (report.stale.length === 0) return [];
  return [
    report.written
      ? 'Review and commit these files.'
      : 'To update them, run npx strongroom check --write, and commit them.',
  ];
}

/** More files than this with the same action in one folder are one line. */
const LISTED = 5;

function fileLines(stale: readonly StaleFile[]): readonly string[] {
  const own = stale.filter(({ conflict }) => !conflict);
  const groups = groupBy(own, (file) => `${actionOf(file)}  ${file.path.replace(/^((?:docs\/)?[^/]+\/).*/, '$1')}`);
  return [
    ...[...groups].flatMap(([line, files]) =>
      files.length > LISTED
        ? `${line} (${files.length} files)`
        : files.map((file) => `${actionOf(file)}  ${file.path}`),
    ),
    ...changesOfAccess(stale),
    ...stale.flatMap(({ conflict }) => conflict ?? []),
  ];
}

/** For a page that is new or deleted, every line would be a change. */
function changesOfAccess(stale: readonly StaleFile[]): readonly string[] {
  return accessChanges(stale.filter((file) => !file.conflict && actionOf(file) === 'update'));
}

function actionOf({ before, now }: StaleFile): 'create' | 'update' | 'delete' {
  if (before === undefined) return 'create';
  return now === undefined ? 'delete' : 'update';
}

import type { Finding } from '../../checks/compliance/finding';
import type { CheckReport, Result } from '../../toolkit/operate/doctor/check';
import { counted, paragraph } from '../../toolkit/text';
import { colour } from '../terminal/colour';

const paint: Readonly<Record<Finding['verdict'], (text: string) => string>> = {
  failure: colour.red,
  warning: colour.yellow,
  unknown: colour.magenta,
  ok: colour.green,
};

export interface ReportOptions {
  readonly json?: boolean;
  readonly strict?: boolean;
}

/** Prints findings, and sets the exit code. */
export function printReport({ results }: CheckReport, { json, strict }: ReportOptions): void {
  process.exitCode = exitCode(results, strict);
  console.log(json ? JSON.stringify(results, null, 2) : reportLines(results).join('\n'));
}

/** An unknown verdict counts as a failure. @param strict Warnings count as failures too. */
export function exitCode(results: readonly Pick<Result, 'verdict'>[], strict = false): 0 | 1 {
  return results.some(({ verdict }) => (verdict === 'warning' ? strict : verdict !== 'ok')) ? 1 : 0;
}

/** Returns the findings in their order, then the reasons why other checks could not be done, each reason once. */
export function reportLines(results: readonly Result[]): readonly string[] {
  const unknown = results.filter(({ verdict }) => verdict === 'unknown');
  const width = Math.max(...results.map(({ check }) => check.length));
  const indent = ' '.repeat(11 + width);
  const findings = results.flatMap(({ check, verdict, found, why, fix }) => {
    if (verdict === 'unknown') return [];
    const lines = labelled(verdict, `${verdict.padEnd(9)}${check.padEnd(width)}  `, found);
    if (verdict === 'ok') return lines;
    return [...lines, ...paragraph(`${indent}why  `, why), ...paragraph(`${indent}fix  `, fix ?? '')];
  });
  const reasons = [...new Set(unknown.map(({ found }) => found))].flatMap((reason) => {
    const names = unknown.filter(({ found }) => found === reason).map(({ check }) => check);
    return [...labelled('unknown', 'unknown  ', reason), ...paragraph('         Not checked: ', names.join(', '))];
  });
  const counts = Object.entries(paint).flatMap(([verdict, colourOf]) => {
    const count = results.filter((result) => result.verdict === verdict).length;
    return count > 0 ? `${count} ${colourOf(verdict)}` : [];
  });
  return [...findings, ...reasons, '', `${counted(results.length, 'check')}: ${counts.join(', ')}`];
}

function labelled(verdict: Finding['verdict'], label: string, text: string): readonly string[] {
  const [first = '', ...rest] = paragraph(label, text);
  return [first.replace(verdict, paint[verdict]), ...rest];
}

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { table } from '../../toolkit/text';
import { claimed, type Drill, type Figure, inSeconds, median } from './drill';

/** Result of a drill. */
export interface Entry {
  readonly drill: Drill;
  readonly happened: string;
  readonly figures: readonly Figure[];
}

const HEAD = ['drill', 'figure', 'measured', 'runs', 'target'] as const;

/** Table of all measured figures, with their targets. */
export function figuresTable(entries: readonly Entry[]): string {
  return table(HEAD, rows(entries));
}

const DOCUMENT = join(__dirname, '../../docs/drills.md');
const MARK = '<!-- `npm run drills -- --write` writes everything below. -->';

/** Replaces the tables in docs/drills.md. Targets and raw results are for the terminal only. */
export function writeDocument(entries: readonly Entry[]): void {
  const [prose] = readFileSync(DOCUMENT, 'utf8').split(MARK);
  const shown = entries.map(({ drill }) => [`\`${drill.name}\``, drill.steps, drill.expected]);
  const figures = entries.flatMap(({ drill, figures }) => figures.map((figure) => measured(drill, figure)));
  const sections = [
    `${prose}${MARK}`,
    `## Figures\n\n${markdown(HEAD.slice(0, -1), figures)}`,
    `## All drills\n\n${markdown(['drill', 'steps', 'expected'], shown)}`,
  ];
  writeFileSync(DOCUMENT, `${sections.join('\n\n')}\n`);
}

/** One row for each target, or one if a figure has no target. */
function rows(entries: readonly Entry[]): readonly (readonly string[])[] {
  return entries.flatMap(({ drill, figures }) =>
    figures.flatMap((figure) => {
      const targets = figure.claims?.map((claim) => claimed(figure.seconds, claim)) ?? ['-'];
      return targets.map((target) => [...measured(drill, figure), target]);
    }),
  );
}

function measured(drill: Drill, { what, seconds }: Figure): readonly string[] {
  return [drill.name, what, inSeconds(median(seconds)), String(seconds.length)];
}

function markdown(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n');
}

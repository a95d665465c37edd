import { byPath, needsAction, type Outcome } from '../../toolkit/operate/secrets/secrets';
import { counted, table } from '../../toolkit/text';
import { colour } from '../terminal/colour';

/**
 * Prints outcomes, sorted by path. The program exits with 1 if one of them is a failure.
 *
 * @param columns Further columns of the table: title and property.
 */
export function printOutcomes(
  outcomes: readonly Outcome[],
  json = false,
  columns: Readonly<Record<string, keyof Outcome>> = {},
): void {
  const rows = [...outcomes].sort(byPath);
  if (rows.some(({ state }) => needsAction(state))) process.exitCode = 1;
  if (json) {
    console.log(JSON.stringify(rows, null, 2));
    return;
  }
  const cells = rows.map((row) => [
    row.path,
    ...Object.values(columns).map((property) => String(row[property] ?? '-')),
    coloured(row.state),
  ]);
  const reasons = rows.flatMap(({ state, reason }) => (reason ? `${coloured(state)}: ${reason}` : []));
  const states = [...new Set(rows.map(({ state }) => state))];
  const counts = states.map((state) => `${rows.filter((row) => row.state === state).length} ${coloured(state)}`);
  console.log(table(['secret', ...Object.keys(columns), 'state'], cells));
  for (const reason of new Set(reasons)) console.log(reason);
  console.log([counted(rows.length, 'secret'), ...counts].join(', '));
}

function coloured(state: Outcome['state']): string {
  if (needsAction(state)) return colour.red(state);
  if (['skipped', 'due soon', 'no value'].includes(state)) return colour.yellow(state);
  return ['seeded', 'rotated', 'replaced'].includes(state) ? colour.green(state) : state;
}

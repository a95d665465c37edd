import type { Review } from '../../toolkit/review/plan/review';
import {
  afterwards,
  commands,
  decisions,
  details,
  gaps,
  headline,
  rows,
  type Section,
  where,
} from '../../toolkit/review/plan/words';
import { paragraph, table } from '../../toolkit/text';
import { colour } from '../terminal/colour';

/** The review for a terminal: decisions, stacks by environment, changed resources. */
export function terminalText(review: Review): string {
  const parts = rows(review);
  const list = ({ title, facts }: Section) =>
    [
      colour.yellow(title),
      ...facts.flatMap((fact) => item(`${[fact.subject, fact.text].filter(Boolean).join(': ')}${where(fact, review)}`)),
    ].join('\n');
  return [
    colour.bold(headline(review)),
    ...decisions(review).map(list),
    ...(parts.length > 0 ? [table(['wave', 'stack', ...review.environments], parts)] : []),
    ...afterwards(review).map(list),
    ...details(review).map(({ title, lines }) => [colour.bold(title), ...lines.flatMap(item)].join('\n')),
    colour.yellow(
      gaps(review)
        .flatMap((gap) => paragraph('', gap))
        .join('\n'),
    ),
    commands(review).join('\n'),
  ]
    .filter(Boolean)
    .join('\n\n');
}

function item(text: string): readonly string[] {
  return paragraph('  ', text, 4);
}

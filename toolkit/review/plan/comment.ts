import { code, oneLine } from '../../../checks/markdown-text';
import { UserError } from '../../../constructs/user-error';
import type { Review } from './review';
import { afterwards, commands, decisions, details, gaps, headline, rows, type Section, where } from './words';

/** GitHub refuses longer comments. */
export const COMMENT_BYTES = 65_536;

/** First line of a comment, by which the next one finds it. */
export const commentMarker = '<!-- strongroom plan -->';

/** The review as a comment on a pull request. If it is too long, details are left out, never decisions. */
export function comment(review: Review, bytes: number = COMMENT_BYTES): string {
  const parts = rows(review);
  const columns = ['wave', 'stack', ...review.environments];
  const list = ({ title, facts }: Section) =>
    [
      `**${title}**\n`,
      ...facts.map((fact) => `- ${code(fact.subject)}${fact.text && `: ${marked(fact.text)}`}${where(fact, review)}`),
    ].join('\n');
  const head = [
    commentMarker,
    `### ${headline(review)}`,
    ...decisions(review).map(list),
    ...(parts.length > 0
      ? [
          [columns, ['--:', ...columns.slice(1).map(() => '---')], ...parts]
            .map((row) => `| ${row.join(' | ')} |`)
            .join('\n'),
        ]
      : []),
    ...afterwards(review).map(list),
    ...[...gaps(review), ...commands(review)].map((gap) => `> ${marked(gap)}`),
  ].join('\n\n');
  const folded = details(review).map(
    ({ title, lines }) =>
      `<details><summary>${title.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</summary>\n\n\`\`\`diff\n${lines.map(diffLine).join('\n')}\n\`\`\`\n</details>`,
  );
  const room = bytes - Buffer.byteLength(head) - 200;
  if (room < 0)
    throw new UserError('The decisions alone are too long for a comment. Plan fewer environments or stacks at once.');
  let used = 0;
  const fitting = folded.filter((text) => {
    used += Buffer.byteLength(text) + 2;
    return used <= room;
  });
  const left = folded.length - fitting.length;
  return [
    head,
    ...fitting,
    ...(left > 0 ? [`Details of ${left} more are too long for a comment. Run the plan to see them.`] : []),
  ].join('\n\n');
}

/** Signs that GitHub colours: a change is `!`. A line must not end the block of code. */
function diffLine(line: string): string {
  return oneLine(line)
    .replace(/^( *)(?=```)/, '$1\\')
    .replace(/^[~±←→]/, '!')
    .replace(/^[−×]/, '-');
}

/** Shows names and commands as code. Otherwise GitHub could read them as Markdown, mention a user, or link an issue. */
function marked(text: string): string {
  return oneLine(text).replace(/npx .+$|[^\s,]*[^\w\s,.()'=-][^\s,]*|[^\s,]*_[^\s,]*/g, code);
}

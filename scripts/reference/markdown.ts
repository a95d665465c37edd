export const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim();

/** Escapes `<` outside code, where Markdown would take it for HTML. */
export const prose = (text: string): string => text.replace(/`[^`]*`|</g, (found) => (found === '<' ? '\\<' : found));

export const code = (text: string): string => (text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``);

export const block = (kind: string, text: string): string => `\`\`\`${kind}\n${text}\n\`\`\``;

/** Returns a table, or nothing if it has no rows. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell) => prose(oneLine(cell)).replaceAll('|', '\\|')).join(' | ')} |`;
  return rows.length === 0 ? '' : [line(head), `|${'---|'.repeat(head.length)}`, ...rows.map(line)].join('\n');
}

/** Returns links to the headings of the same page. */
export const contents = (headings: readonly string[]): string =>
  headings.map((heading) => `[${heading}](#${heading.toLowerCase().replaceAll(' ', '-')})`).join(' · ');

export function page(title: string, parts: readonly string[]): string {
  const mark = '<!-- Written by `npm run reference` from the code. Change the docstrings, not this page. -->';
  return `${[`# ${title}`, mark, ...parts].filter(Boolean).join('\n\n')}\n`;
}

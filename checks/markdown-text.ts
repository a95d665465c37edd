/** Shows any text as code, on one line. */
export function code(text: string): string {
  const longest = (text.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 0);
  const fence = '`'.repeat(longest + 1);
  // Markdown removes one blank at each end if both ends have one.
  const blank = /^`|`$|^ .*\S.* $/s.test(text) ? ' ' : '';
  return fence + blank + oneLine(text) + blank + fence;
}

/** HTML, an entity, code, an escape, a link, a line break, or a pair of marks for emphasis or a formula. */
const markup = /[<`\\\n\r]|&#?\w+;|\][([]|([~$]).*\1|\*[^\s*].*\*|(?<![a-z\d])_.*_(?![a-z\d])/i;

/** Shows text as code if Markdown would change it. */
export function plain(text: string): string {
  return markup.test(text) ? code(text) : text;
}

/** Shows line breaks as `\n` and `\r`. */
export function oneLine(text: string): string {
  return text.replaceAll('\n', '\\n').replaceAll('\r', '\\r');
}

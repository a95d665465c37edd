import { type Entry, mistakeAt, refuseRepeated, shownKey } from '../../input/read-entries';

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', '"': '"', '\\': '\\', $: '$' };

/** Whether the first line that is not a comment is an assignment. */
export function isDotenv(text: string): boolean {
  const first = text.split('\n').find((line) => !/^\s*(#|$)/.test(line));
  return /^\s*(export\s+)?[\w.-]+\s*=/.test(first ?? '');
}

/**
 * Reads a `.env` file. Shells, Docker and dotenv libraries disagree on `#`, `$` and `\`, and the libraries skip lines that they cannot
 * read. Here each of these is an error.
 *
 * @throws UserError with the line of the mistake. The message contains no values.
 */
export function readDotenv(source: string, text: string): readonly Entry[] {
  const entries: Entry[] = [];
  let [offset, line] = [0, 1];
  const take = (pattern: RegExp): readonly string[] | undefined => {
    pattern.lastIndex = offset;
    const match = pattern.exec(text) ?? undefined;
    offset += match?.[0].length ?? 0;
    line += match ? match[0].split('\n').length - 1 : 0;
    return match;
  };

  while (offset < text.length) {
    if (take(/[ \t]*(#[^\n]*)?(\n|$)/y)) continue;
    const at = line;
    // The last line of a text in base64 looks like a name without a value, so no message shows such a name.
    const [, key] = take(/[ \t]*(?:export[ \t]+)?([\w.-]+)[ \t]*=[ \t]*(?=\S)(?!=+[ \t]*(?:\n|$))/y) ?? [];
    if (!key)
      throw mistakeAt(
        source,
        at,
        'this is not NAME=value, or the value is empty. Put a value with several lines in quotes.',
      );
    const refuse = (reason: string): never => {
      throw mistakeAt(source, at, `the value of ${shownKey(key)} ${reason}`);
    };
    const quote = /['"]/.exec(text[offset]!)?.[0];
    if (!quote) {
      const value = take(/[^\n]*/y)![0]!.trimEnd();
      if (/[#$\\`]/.test(value)) refuse('has #, $, \\ or `, which programs read differently. Put it in single quotes.');
      if (/^[‘’“”„]|[^\P{Cc}\t]/u.test(value))
        refuse(
          'begins with a typographic quote, or has a control character. Remove it, or put the value in single quotes.',
        );
      entries.push({ key, line: at, value });
      continue;
    }
    const [, quoted] =
      take(quote === "'" ? /'([^']*)'/y : /"([^"\\]*(?:\\.[^"\\]*)*)"/sy) ?? refuse('has no closing quote.');
    if (!take(/([ \t]+(#[^\n]*)?)?(\n|$)/y)) refuse('continues after its closing quote. Use the other kind of quotes.');
    const unescaped = (found: string) =>
      escapes[found.slice(1)] ?? refuse('has $ or \\, which programs read differently. Put it in single quotes.');
    entries.push({ key, line: at, value: quote === "'" ? quoted! : quoted!.replace(/\\.|\$/gs, unescaped) });
  }
  refuseRepeated(source, entries);
  return entries;
}

/** A row of a table in test/refusals: a value that a field refuses, and the message. */
interface Row {
  readonly section: string;
  /** Path of the field: `vault.nodes` is inside `vault`. */
  readonly field: string;
  readonly value: unknown;
  readonly message: string;
}

export function rowsOf(markdown: string): readonly Row[] {
  return markdown.split(/^## /m).flatMap((section) =>
    [...section.matchAll(/^\| `(.+?)` \| `(.+?)` \| (.+) \|$/gm)].map(([, field = '', value = '', message = '']) => ({
      section: section.split('\n', 1)[0]!.trim(),
      field,
      value: value === 'undefined' ? undefined : JSON.parse(value),
      message,
    })),
  );
}

/** A copy of `given` with another value at `path`. */
export function changed(given: unknown, path: string, value: unknown): unknown {
  const [first = '', ...rest] = path.split('.');
  const copy =
    Array.isArray(given) || (!given && /^\d+$/.test(first)) ? [...((given as []) || [])] : { ...(given as object) };
  const inner = (copy as Record<string, unknown>)[first];
  return Object.assign(copy, { [first]: rest.length > 0 ? changed(inner, rest.join('.'), value) : value });
}

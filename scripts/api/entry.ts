/** A line of the API report, with the lines that are indented below it. */
export interface Entry {
  readonly name: string;
  readonly optional?: boolean;
  readonly type?: string;
  readonly children: readonly Entry[];
}

/** Writes each entry as `name?: type`. */
export function printEntries(entries: readonly Entry[], indent = ''): string {
  return entries
    .map(({ name, optional, type, children }) => {
      const line = `${indent}${name}${optional ? '?' : ''}${type ? `: ${type}` : ''}`;
      return `${line}\n${printEntries(children, `${indent}  `)}`;
    })
    .join('');
}

/** Reads what {@link printEntries} returns. Lines that begin with `#` are comments. */
export function parseEntries(text: string): readonly Entry[] {
  const levels: Entry[][] = [[]];
  for (const line of text.split('\n')) {
    const [, indent, name, optional, type] = /^( *)([^#].*?)(\?)?(?:: (.*))?$/.exec(line) ?? [];
    if (!name) continue;
    const level = indent!.length / 2;
    levels[level + 1] = [];
    levels[level]!.push({ name, optional: Boolean(optional), ...(type && { type }), children: levels[level + 1]! });
  }
  return levels[0]!;
}

/** Sorts by code points, which is the same on every machine. */
export function byName(a: Pick<Entry, 'name'>, b: Pick<Entry, 'name'>): number {
  return a.name < b.name ? -1 : Number(a.name > b.name);
}

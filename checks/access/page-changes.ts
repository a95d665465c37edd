// Reads the pages that markdown.ts writes. A committed page is all that is left of the access before a change.

/**
 * Describes how pages have changed, one sentence each.
 *
 * @param pages A page that does not exist is undefined.
 */
export function changesOfPages(
  pages: readonly {
    readonly environment: string;
    readonly before?: string | undefined;
    readonly now?: string | undefined;
  }[],
): readonly string[] {
  const old = pages.filter(({ now }) => now === undefined);
  const changes = pages.flatMap(({ environment, before = '', now }) =>
    now === undefined ? [] : changesBetween(before, now, environment),
  );
  return [
    ...old.map(({ environment }) => `docs/access/${environment}.md: there is no such environment.`),
    ...once(changes),
  ];
}

/** The word in which sentences may differ, with the text around it. */
const environmentInSentence = /^(?<before>)(?<name>[^:]+)(?<after>: .*)$/;
const principalInSentence = /^(?<before>[^:]+: )(?<name>`[^`]+`)(?<after>(?: on | can ).*)$/;

/** Merges the sentences that differ only in the environment, then those that differ only in the principal. */
function once(changes: readonly string[]): readonly string[] {
  const forAllEnvironments = joinNames(changes, environmentInSentence);
  return joinNames(forAllEnvironments, principalInSentence);
}

/** Makes `dev, prod: x` of `dev: x` and `prod: x`. A sentence of another form stays as it is. */
function joinNames(sentences: readonly string[], form: RegExp): readonly string[] {
  const groups = new Map<string, { before: string; names: string[]; after: string }>();
  for (const sentence of sentences) {
    const { before = sentence, name = '', after = '' } = form.exec(sentence)?.groups ?? {};
    const group = groups.get(before + after) ?? { before, names: [], after };
    groups.set(before + after, group);
    group.names.push(name);
  }
  return [...groups.values()].map(({ before, names, after }) => before + names.join(', ') + after);
}

/** Differences between two pages of an environment, one sentence each. */
export function changesBetween(before: string, now: string, environment: string): readonly string[] {
  if (before === now) return [];
  const [old, current] = [termsOn(before), termsOn(now)];
  const changeOf = (subject: string) => {
    const [was, is] = [old, current].map((page) => [...(page.get(subject)?.terms ?? [])]) as [string[], string[]];
    const added = is.filter((term) => !was.includes(term)).join(', ');
    const removed = was.filter((term) => !is.includes(term)).join(', ');
    return [added && `added ${added}`, removed && `removed ${removed}`].filter(Boolean).join('; ');
  };
  const changes = [...new Set([...old.keys(), ...current.keys()])].sort().flatMap((subject) => {
    const change = changeOf(subject);
    const wildcard = (current.get(subject) ?? old.get(subject))?.wildcard;
    const follows = wildcard !== undefined && changeOf(wildcard) === change;
    return change && !follows ? `${environment}: ${subject}: ${change}.` : [];
  });
  return changes.length > 0 ? changes : [`${environment}: the access is the same, but its page has another text.`];
}

interface Item {
  /** For example `read` for a path. */
  readonly terms: ReadonlySet<string>;
  /** The item above an indented path, which has the same terms. */
  readonly wildcard?: string | undefined;
}

/** Returns the items on a page by their subject. */
function termsOn(page: string): ReadonlyMap<string, Item> {
  const all = new Map<string, Item>();
  const add = (subject: string, terms: readonly string[], wildcard?: string) =>
    all.set(subject, { terms: new Set([...(all.get(subject)?.terms ?? []), ...terms]), wildcard });
  let above = '';
  let principal = '';
  let terms: readonly string[] = [];
  for (const line of page.split('\n')) {
    const [, heading] = /^### (.+)$/.exec(line) ?? [];
    const [, item, list] = /^ *- (.+?)(?:: (.+))?$/.exec(line) ?? [];
    if (heading) {
      principal = heading;
      if (heading.startsWith('`')) add(principal, ['as a principal']);
    }
    if (list) terms = list.split(', ');
    if (!item) continue;
    const subject = `${principal} ${item.startsWith('`') ? 'on ' : ''}${item}`;
    add(subject, terms, line.startsWith(' ') ? above : undefined);
    if (!line.startsWith(' ')) above = subject;
  }
  return all;
}

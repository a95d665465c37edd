import type { Copy } from './copies';
import type { Login } from './logins';
import type { AccessReport, PrincipalReport } from './report';

/** The sentence by which a page is known to be generated. */
export const pageMark = '`npx strongroom access --write` writes this page.';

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

/** Merges the sentences that differ only in the environment, then those that differ only in the principal. */
function once(changes: readonly string[]): readonly string[] {
  return merged(merged(changes, /^()([^:]+)(: .*)$/), /^([^:]+: )(`[^`]+`)((?: on | can ).*)$/);
}

/** @param form Its second group is what the sentences may differ in. */
function merged(sentences: readonly string[], form: RegExp): readonly string[] {
  const groups = new Map<string, { before: string; names: string[]; after: string }>();
  for (const sentence of sentences) {
    const [, before = '', name = '', after = ''] = form.exec(sentence) ?? ['', sentence];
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

const throughAws =
  'A role that administers the cluster can log in as every service account. Whoever can assume a role, or change who can, has its access.';

const throughKubernetes =
  'Whoever can read Secrets in a namespace can read its copies. Whoever can create pods there can also read its volumes.';

/** For each deliverer: the kind of object it creates, and the permissions an attacker gains by taking it over. */
const deliverers: Readonly<Record<Copy['by'], readonly [creates: string, can: string]>> = {
  'Vault Secrets Operator': ['Secret', 'read and change every Secret, log in as every service account'],
  'External Secrets Operator': [
    'Secret',
    'read and change every Secret, log in with the service accounts of its stores',
  ],
  'cert-manager': ['Secret', 'read and change every Secret, log in as the workloads that get certificates'],
  'CSI driver': ['volume', 'read every Secret, log in as every service account, act as root on its nodes'],
  'Vault Agent': ['volume', 'do only what the workload of its pod can'],
};

/** The report for people. Each fact has a line, so that pull requests show what changes. */
export function pageOf({ environment, iamRoles, principals, rules, copies, unread }: AccessReport): string {
  const escalating = principals.filter(({ escalations }) => escalations.length > 0);
  const lines = [
    ...[`# Access inside Vault: ${environment}`, ''],
    `Computed from the policies and logins of all stacks. ${pageMark}`,
    `${principals.length} principals, ${rules} rules; ${escalating.length} can escalate privileges.`,
    ...(iamRoles.length > 0 ? ['', '## Who has access through AWS', '', throughAws, '', '### IAM roles', ''] : []),
    ...iamRoles.map(({ arn, access }) => `- ${code(arn)}: ${access.join(', ')}`),
    ...(copies.length > 0 ? ['', '## Copies in Kubernetes', '', throughKubernetes] : []),
    ...[...new Set(copies.map(({ by }) => by))]
      .sort()
      .flatMap((by) => ['', `### ${by}`, '', `- can, with its own permissions: ${deliverers[by][1]}`]),
    ...[...new Set(copies.map(({ namespace }) => namespace))].flatMap((namespace) => [
      ...['', `### Namespace ${code(namespace)}`, ''],
      ...copies
        .filter((copy) => copy.namespace === namespace)
        .map(
          ({ secret, path, fields, by }) =>
            `- has the ${deliverers[by][0]} ${code(secret)} from ${code(path)}, by ${by}: ${fields.join(', ')}`,
        ),
    ]),
    ...['', '## Who can escalate privileges'],
    ...escalating.flatMap(({ name, escalations }) => [
      ...['', `### ${code(name)}`, ''],
      ...escalations.map(({ power, paths }) => `- can ${power}: ${paths.map(code).join(', ')}`),
    ]),
    ...(unread.length > 0 ? ['', '## Secrets that nobody can read', '', '### Nobody', ''] : []),
    ...unread.map((path) => `- can read ${code(path)}: unread secret`),
    ...['', '## Principals'],
    ...principals.flatMap(principalLines),
  ];
  return `${lines.join('\n')}\n`;
}

function principalLines({ name, logins, access }: PrincipalReport): readonly string[] {
  return [
    ...['', `### ${code(name)}`, ''],
    ...(logins.length > 0 ? logins.map(loginLine) : ['No login has these policies.', '']),
    ...access.flatMap(({ path, capabilities, limits, reaches }) => [
      `- ${code(path)}: ${[...capabilities, ...limits].join(', ')}`,
      ...reaches.map((reached) => `  - ${code(reached)}`),
    ]),
  ];
}

function loginLine({ at, bound, policies, defaultPolicy }: Login): string {
  const given = [...policies, ...(defaultPolicy ? ['default'] : [])].map((name) => `policy ${code(name)}`);
  return `- logs in at ${code(at)}: ${[...given, ...bound].join(', ')}`;
}

function code(text: string): string {
  return `\`${text}\``;
}

import { possibleReaders, readingUsersOf } from '../../checks/access/readers';
import type { AccessReport } from '../../checks/access/report';
import { counted, paragraph, printable, table } from '../../toolkit/text';
import { colour } from '../terminal/colour';

/** The report for a terminal: what a person must know first, then a line for each principal. */
export function overview({ environment, principals, rules, unread, live }: AccessReport): string {
  const escalating = principals.filter(({ escalations }) => escalations.length > 0);
  const limit = live ? listLimit : Number.POSITIVE_INFINITY;
  const ways = escalating.slice(0, limit).flatMap(({ name, escalations }) => {
    const others = escalations.length > 1 ? `, and ${counted(escalations.length - 1, 'other way')}` : '';
    return paragraph('  ', `${printable(name)} can ${escalations.at(-1)!.power}${others}`, 4);
  });
  const rows = principals.slice(0, limit).map(({ name, logins, access }) => {
    const methods = [
      ...new Set(
        logins.map(({ at }) => at.replace(live ? /\/(roles?|users|groups|certs|map)\/.*$/ : /\/(role|login)\/.*$/, '')),
      ),
    ];
    return [access.length, printable(name), methods.join(' ') || '-'] as const;
  });
  return [
    colour.bold(`${environment}: ${counted(principals.length, 'principal')}, ${counted(rules, 'rule')}`),
    ...(ways.length > 0 ? ['', colour.yellow('Can escalate privileges'), ...ways, ...leftOut(escalating, limit)] : []),
    ...(unread.length > 0
      ? ['', colour.yellow('Secrets that nobody can read'), ...unread.map((path) => `  ${path}`)]
      : []),
    ...['', table(['paths', 'principal', 'logs in at'], rows), ...leftOut(principals, limit)],
  ].join('\n');
}

/** Most items of a list about a running Vault that a terminal gets. */
export const listLimit = 200;

/** A line about the items after the limit, if there are any. */
export function leftOut({ length }: readonly unknown[], limit = listLimit): readonly string[] {
  return length > limit ? [`  and ${length - limit} more, which --json and --html show`] : [];
}

/** @param details Lines to print below each reader, in the order of `readers`. */
export function readerLines(
  { readers, others }: Readers,
  details: readonly (readonly string[])[] = [],
): readonly string[] {
  const indented = (lines: readonly string[], indent = '  ') => lines.map((line) => indent + printable(line));
  const detailed = readers.flatMap((line, index) => [...indented([line]), ...indented(details[index] ?? [], '    ')]);
  return [...detailed, ...(others.length > 0 ? ['Could get access:', ...indented(others)] : [])];
}

/** Who can read a path in one environment, and who could get access to it. One sentence each. */
export interface Readers {
  readonly readers: readonly string[];
  readonly others: readonly string[];
}

export function readersOf(path: string, report: AccessReport, readers = readingUsersOf(path, report)): Readers {
  const { environment, iamRoles, copies, live } = report;
  return {
    readers: readers.map(({ principal: { name, logins }, access }) => {
      const places = [...new Set(logins.map(({ at }) => at))].join(', ');
      const limits = live && access.limits.length > 0 ? ` (${access.limits.join(', ')})` : '';
      const nobody =
        live && name === 'default'
          ? 'every token with this policy'
          : live && name === 'root'
            ? 'every root token'
            : live?.complete === false
              ? 'its logins may be among what could not be read'
              : 'no login has it';
      return `${name}, through "${access.path}" of policy ${access.policies.join(' and ')}${limits}; ${places || nobody}`;
    }),
    others: [
      ...possibleReaders(path, report).map(({ principal, powers }) => {
        const more = powers.length > 1 ? ` (${powers.length - 1} more in ${live ? '--json' : 'docs/access'})` : '';
        return `${principal.name} can ${powers.at(-1)!}${more}`;
      }),
      ...copies
        .filter((copy) => copy.path === path)
        .map(({ namespace, secret }) => `Whoever can read the Kubernetes Secret ${namespace}/${secret} has a copy`),
      ...(copies.some(({ by }) => by === 'Vault Secrets Operator')
        ? ['The Vault Secrets Operator can log in as every service account of the cluster']
        : []),
      ...iamRoles.flatMap(({ arn, access }) => {
        const role = arn.replace(/^.*:role\//, '').replace(`-${environment}-`, '-<environment>-');
        const administers = access.includes('administers the cluster');
        return administers ? `IAM role ${role} can log in as every service account of the cluster` : [];
      }),
    ],
  };
}

export function printPageFile(file: string): void {
  console.log(`Wrote ${file}. Open it in a browser. It needs no server.`);
}

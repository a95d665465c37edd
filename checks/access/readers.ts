import { isInEngine } from './engine-path';
import { conditionFor, decidingAt } from './live/deciding';
import type { Access, AccessReport, PrincipalReport } from './report';

/** A principal with the one rule that decides about a path. */
export interface User {
  readonly principal: PrincipalReport;
  readonly access: Access;
}

/** Everyone who may do something with a path of a secrets engine. `default` stands for every token that has this policy. */
export function usersOf(path: string, report: AccessReport): readonly User[] {
  const deciding = report.live
    ? decidingAt(path, report)
    : ({ access }: PrincipalReport) => access.find((one) => one.path === path || one.reaches.includes(path));
  return report.principals.flatMap((principal) => {
    const access = deciding(principal);
    const allows = access && access.capabilities.length > 0 && !access.capabilities.includes('deny');
    return allows && principal.access.includes(access) ? { principal, access } : [];
  });
}

/** The users of a path that may read it. */
export function readingUsersOf(path: string, report: AccessReport): readonly User[] {
  return usersOf(path, report).filter(({ access }) => access.capabilities.includes('read'));
}

/** A principal that cannot read a path, but could with escalated privileges, or with the right value for a template. */
export interface PossibleReader {
  readonly principal: PrincipalReport;
  /** The privileges that lead to the path. Each completes "can …". */
  readonly powers: readonly string[];
}

export function possibleReaders(path: string, report: AccessReport): readonly PossibleReader[] {
  const readers = readingUsersOf(path, report);
  const logins = readers.flatMap(({ principal }) => principal.logins.map(({ at }) => at));
  const isReader = new Set(readers.map(({ principal }) => principal));
  // Other secrets engines and namespaces do not lead to this path.
  const mounts = new Set(
    report.mounts.flatMap(({ path: mount, namespace = '' }) => {
      const isGeneral = path.startsWith(namespace) && /^(sys$|identity$|auth\/)/.test(mount.slice(namespace.length));
      return isGeneral || isBelow(path, mount) ? mount : [];
    }),
  );
  // These give the access of an existing role or user only. The program has no token roles to compare with.
  const toExisting = (power: string) =>
    /^(generate secret IDs|set the password)/.test(power) ||
    (report.live && power.endsWith('with the policies of a token role'));
  const withReaders = new Set([...mounts].filter((mount) => logins.some((at) => isBelow(at, mount))));
  return report.principals.flatMap((principal) => {
    if (isReader.has(principal)) return [];
    const leading = principal.escalations.filter((one) =>
      one.mounts.some((mount) => (toExisting(one.power) ? withReaders : mounts).has(mount)),
    );
    const canLogIn = principal.logins.length > 0 || principal.name === 'default';
    const conditions = report.live && canLogIn ? principal.access.flatMap((one) => conditionFor(path, one) ?? []) : [];
    const powers = [...conditions.map((condition) => `read it if ${condition}`), ...leading.map(({ power }) => power)];
    return powers.length > 0 ? { principal, powers } : [];
  });
}

function isBelow(path: string, mount: string): boolean {
  return path.startsWith(`${mount}/`);
}

/** Paths in secrets engines that policies name without a wildcard, and declared secrets, sorted. */
export function pathsIn({ principals, unread }: AccessReport): readonly string[] {
  const named = principals.flatMap(({ access }) => access.flatMap(({ path, reaches }) => [path, ...reaches]));
  return [...new Set([...named, ...unread])].filter((path) => isInEngine(path) && !/[*+{$]|\/$/.test(path)).sort();
}

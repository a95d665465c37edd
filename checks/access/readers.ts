import { isInEngine } from './engine-path';
import type { Access, AccessReport, PrincipalReport } from './report';

/** A principal with the one rule that decides about a path. */
export interface User {
  readonly principal: PrincipalReport;
  readonly access: Access;
}

/** Everyone who may do something with a path of a secrets engine. `default` stands for every token that has this policy. */
export function usersOf(path: string, { principals }: AccessReport): readonly User[] {
  return principals.flatMap((principal) => {
    const access = principal.access.find((one) => one.path === path || one.reaches.includes(path));
    return access && !access.capabilities.includes('deny') ? { principal, access } : [];
  });
}

/** A principal that cannot read a path, but can escalate its privileges so that it could. */
export interface PossibleReader {
  readonly principal: PrincipalReport;
  /** The privileges that lead to the path. Each completes "can …". */
  readonly powers: readonly string[];
}

export function possibleReaders(path: string, report: AccessReport): readonly PossibleReader[] {
  const readers = usersOf(path, report).filter(({ access }) => access.capabilities.includes('read'));
  const logins = readers.flatMap(({ principal }) => principal.logins.map(({ at }) => at));
  // Other secrets engines do not lead to this path. A secret ID gives the access of an existing role only.
  const leads = (power: string, mount: string) =>
    power.startsWith('generate secret IDs')
      ? logins.some((at) => isBelow(at, mount))
      : /^(sys$|identity$|auth\/)/.test(mount) || isBelow(path, mount);
  return report.principals.flatMap((principal) => {
    if (readers.some((reader) => reader.principal === principal)) return [];
    const leading = principal.escalations.filter(({ power, mounts }) => mounts.some((mount) => leads(power, mount)));
    return leading.length > 0 ? { principal, powers: leading.map(({ power }) => power) } : [];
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

import type { AuthKind } from '../../../constructs/vault/internal/kinds/kind';
import { authKind } from '../../../constructs/vault/internal/kinds/lookup';
import type { AccessReport, PrincipalReport } from '../report';
import type { ComparedReport } from './facts';

/** In the order in which the page lists them. */
export const kinds = ['People', 'Workloads', 'IAM roles', 'Pipelines', 'Without a login'] as const;
type Kind = (typeof kinds)[number];

function described(method: string): Pick<AuthKind, 'label' | 'usedBy'> {
  return method === 'identity' ? { label: 'Identity group', usedBy: 'People' } : authKind(method);
}

export function labelOf(method: string): string {
  return described(method).label ?? method;
}

export function kindOf({ logins }: PrincipalReport): Kind {
  const found = logins.map(({ method }) => described(method).usedBy ?? 'Workloads');
  return found.at(-1) ?? 'Without a login';
}

const indexes = new WeakMap<AccessReport, ReadonlyMap<string, PrincipalReport>>();

export function principalIn(report: AccessReport | undefined, name: string): PrincipalReport | undefined {
  if (!report) return undefined;
  if (!indexes.has(report)) indexes.set(report, new Map(report.principals.map((one) => [one.name, one])));
  return indexes.get(report)!.get(name);
}

/** The kind of every principal by name, also of those that exist only at the base commit. A login in any environment counts. */
export function kindsIn(reports: readonly ComparedReport[]): ReadonlyMap<string, Kind> {
  const found = new Map<string, Kind>();
  for (const principal of reports.flatMap(({ now, before }) => [...now.principals, ...(before?.principals ?? [])])) {
    const { name, logins } = principal;
    if (logins.length > 0 || !found.has(name)) found.set(name, kindOf(principal));
  }
  return found;
}

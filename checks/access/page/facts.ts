import type { AccessReport } from '../report';

/** An environment, with its report at the base commit if there is one. */
export interface ComparedReport {
  readonly now: AccessReport;
  /** @default - nothing to compare with */
  readonly before?: AccessReport;
}

export interface PageData {
  readonly reports: readonly ComparedReport[];
  /** Commit that the reports are compared with. @default - none */
  readonly base?: string;
}

/** Where something is true. Without a base commit, it was true before where it is true now. */
export interface When {
  readonly now: readonly string[];
  readonly before: readonly string[];
}

/** Something that is true in some environments. */
export interface Fact<T> extends When {
  readonly value: T;
  /** The value in each environment. They can differ in what is not compared. */
  readonly all: readonly T[];
}

/** How a fact differs from the base commit. */
export function changeOf({ now, before }: When): 'added' | 'removed' | undefined {
  if (now.some((name) => !before.includes(name))) return 'added';
  return before.some((name) => !now.includes(name)) ? 'removed' : undefined;
}

/** Merges what is the same in several environments, and in the base commit. */
export function factsIn<T>(
  reports: readonly ComparedReport[],
  itemsIn: (report: AccessReport) => readonly T[],
  keyOf: (item: T) => string,
): readonly Fact<T>[] {
  const facts = new Map<string, { value: T; all: T[]; now: string[]; before: string[] }>();
  for (const when of ['now', 'before'] as const) {
    for (const report of reports) {
      const { environment } = report.now;
      for (const value of itemsIn(report[when] ?? report.now)) {
        const key = keyOf(value);
        const fact = facts.get(key) ?? { value, all: [], now: [], before: [] };
        facts.set(key, fact);
        if (when === 'now' || fact.now.length === 0) fact.all.push(value);
        if (!fact[when].includes(environment)) fact[when].push(environment);
      }
    }
  }
  return [...facts.values()];
}

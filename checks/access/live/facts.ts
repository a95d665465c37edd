import type { FindingOf } from '../../../constructs/vault/acl/finding';
import type { Unreadable } from './contents';

/** The part of a report that exists only for a running Vault. Paths and names in a child namespace start with that namespace. */
export interface LiveFacts {
  readonly address: string;
  /** The namespace that was read, together with its descendants. Empty for the root namespace. */
  readonly namespace: string;
  /** False if anything is `unreadable`. Principals can then be missing, and the listed ones can have more or less access than shown. */
  readonly complete: boolean;
  readonly unreadable: readonly Unreadable[];
  /** Likely mistakes in policies, and in the roles, entities and groups that name them. */
  readonly findings: readonly FindingOf<string>[];
  /** Names of the disabled entities, which have no access. */
  readonly disabled: readonly string[];
  /** Where Vault differs from the program, one sentence each. @default - not compared */
  readonly differences?: readonly string[];
}

/** Returns a sentence about the tokens that even a complete report does not list. */
export function outOfSight({ namespace }: LiveFacts): string {
  const above = namespace ? `, and logins in the namespaces above ${namespace}` : '';
  return `Not listed: tokens that were created with policies of their own${above}.`;
}

/** Returns a line for each unreadable path. More than five paths with the same folder and reason share one line, because there can be thousands. */
export function unreadableLines({ unreadable }: LiveFacts): readonly string[] {
  const alike = new Map<string, Unreadable[]>();
  for (const one of unreadable) {
    const key = `${one.path.replace(/[^/]*$/, '')} ${one.reason}`;
    alike
      .set(key, alike.get(key) ?? [])
      .get(key)!
      .push(one);
  }
  return [...alike.values()].flatMap((all) =>
    all.length > 5
      ? `${all[0]!.path} and ${all.length - 1} more in its folder: ${all[0]!.reason}`
      : all.map(({ path, reason }) => `${path}: ${reason}`),
  );
}

import { Acl, type Policy } from './acl';
import type { Finding } from './finding';
import { lintMerges } from './lint-merges';
import { lintNames } from './lint-names';
import { lintShadows } from './lint-shadows';

export type { Finding } from './finding';

/**
 * Finds likely mistakes in the policies of one token. Vault accepts all of them. A finding is verified by evaluation. Policies without
 * findings can still be wrong.
 */
export function lint(policies: readonly Policy[]): readonly Finding[] {
  const others = policies.filter(({ name }) => name !== 'root');
  const findings = [...lintNames(policies), ...lintShadows(new Acl(others), others), ...lintMerges(others)];
  const order = new Map(policies.map(({ name }, index) => [name, index]));
  return findings.sort((a, b) => order.get(a.policy)! - order.get(b.policy)! || (a.line ?? 0) - (b.line ?? 0));
}

import { Acl, type Policy } from './acl';
import { type Finding, inOrder } from './finding';
import { lintMerges } from './lint-merges';
import { lintNames } from './lint-names';
import { lintShadows } from './lint-shadows';

export type { Finding } from './finding';

/**
 * Finds likely mistakes in the policies of one token. Vault accepts all of them. A finding is verified by evaluation. Policies without
 * findings can still be wrong.
 *
 * A `Principal` refuses these findings, so a new kind belongs in `review`, which also knows Vault's endpoints.
 */
export function lint(policies: readonly Policy[]): readonly Finding[] {
  const others = policies.filter(({ name }) => name !== 'root');
  const findings = [...lintNames(policies), ...lintShadows(new Acl(others), others), ...lintMerges(others)];
  return inOrder(findings, policies);
}

import type { MergedRule } from '../acl';
import { denies } from '../rule';
import { isDefaultPolicy } from './default-policy';

/** A rule, and the policies that it comes from. */
type SourcedRule = Pick<MergedRule, 'rule' | 'sources'>;

const SEPARATE_POLICY = 'Put the access into a separate policy, only for those who need it.';

export function policiesWith(...rules: readonly SourcedRule[]): readonly string[] {
  return [...new Set(rules.flatMap(({ sources }) => sources.map(({ policy }) => policy)))];
}

/**
 * Returns advice that makes rules take effect, unless following it would give access to others. That happens in `default`, and if the rules
 * are in several policies: the holders of one would get what another grants.
 */
export function adviceToGrant(advice: string, ...rules: readonly SourcedRule[]): string {
  const policies = policiesWith(...rules);
  if (policies.length === 1 && rules.every(({ rule }) => denies(rule))) return advice;
  if (rules.every(({ rule }) => denies(rule))) return `${advice} Change only the deny.`;
  if (policies.length > 1)
    return `Do not widen ${policies.join(' or ')}: others can have only one of them. ${SEPARATE_POLICY}`;
  return policies.some(isDefaultPolicy)
    ? `Do not widen default: nearly every token has it. ${SEPARATE_POLICY}`
    : advice;
}

/** Returns advice that removes a rule or its limits, unless they also restrict others. */
export function adviceToRemove(advice: string, ...rules: readonly SourcedRule[]): string {
  const policies = policiesWith(...rules);
  if (policies.length > 1)
    return `Keep ${policies.join(' and ')} as they are for their other holders. Give this token one policy of its own instead of them.`;
  return policies.some(isDefaultPolicy) ? 'Keep the stricter rule, because nearly every token has default.' : advice;
}

// Vault lets the most specific rule of a token decide. A persona's rule names its mount, and so would override a tenant's wider rule for
// the same people, such as `shop/*`. Against those rules, it counts as if it had a wildcard for the mount.
import { Token } from 'cdktf';
import type { MergedRule } from '../constructs/vault/acl/acl';
import { mergeRules } from '../constructs/vault/acl/merge';
import { covers, meet } from '../constructs/vault/acl/overlap';
import { compare, type Pattern, patternOf } from '../constructs/vault/acl/pattern';
import { denies, type PolicyRule } from '../constructs/vault/acl/rule';

export interface RankedRule {
  readonly rule: PolicyRule;
  /** The path whose priority the rule has against tenants. Without it, every rule of a tenant has priority. */
  readonly rank: string | undefined;
}

/**
 * Returns what a persona needs in place of one rule, so that the rules of tenants keep their effect. If no rules can express both, the
 * persona gets none, and the tenants decide alone.
 */
export function yieldingTo(ofTenants: readonly MergedRule[], { rule, rank }: RankedRule): readonly PolicyRule[] {
  const own = patternOf(rule.path);
  const overlapping = ofTenants.filter(({ pattern }) => meet(pattern, own) !== undefined);
  const rivals = overlapping.flatMap((tenant) => {
    const { pattern } = tenant;
    const shared = intersection(own, pattern);
    if (overlapping.some((other) => order(other.pattern, pattern) < 0 && covers(other.pattern, shared))) return [];
    const isHidden = order(own, pattern) <= 0 && (rank === undefined || order(pattern, patternOf(rank)) <= 0);
    return { ...tenant, isHidden, placed: isHidden ? shared : pattern };
  });
  const hidden = rivals.filter(({ isHidden }) => isHidden);
  if (hidden.length === 0 || rank === rule.path) return [rule];

  const canCopy = hidden.every(
    ({ pattern, placed }) =>
      !Token.isUnresolved(placed.path) &&
      !splitsSegment(pattern, own) &&
      order(placed, own) <= 0 &&
      rivals.every(
        (other) =>
          meet(other.placed, placed) === undefined || order(other.placed, placed) === order(other.pattern, pattern),
      ),
  );
  if (!canCopy) return [];
  const whole = hidden.find(({ placed }) => placed.path === own.path);
  const copies = hidden.map(({ rule: { line: _, ...given }, placed }) => ({
    ...(given.path === rank ? mergeRules(given, rule) : given),
    path: placed.path,
  }));
  if (!whole) return [rule, ...copies];
  return whole.rule.path === rank || copies.some(denies) ? copies : [];
}

/** Returns -1 if the first pattern decides, 1 if the second decides, and 0 if Vault merges them. */
function order(a: Pattern, b: Pattern): number {
  return a.path === b.path ? 0 : Math.sign(compare(a, b).order);
}

/** Returns the pattern of the paths that two overlapping patterns both match. */
function intersection(a: Pattern, b: Pattern): Pattern {
  const segments = Array.from({ length: Math.max(a.segments.length, b.segments.length) }, (_, index) => {
    const both = [a.segments[index], b.segments[index]];
    const [longest] = both.flatMap((text) => (text && text !== '+' ? text : [])).sort((x, y) => y.length - x.length);
    return longest ?? (both.includes('+') ? '+' : '');
  });
  return patternOf(segments.join('/') + (a.open && b.open ? '*' : ''));
}

/** Whether a pattern such as `roles/app-*` ends inside a `+` of the other. No pattern matches exactly their common paths. */
function splitsSegment({ open, segments }: Pattern, other: Pattern): boolean {
  return open && segments.at(-1) !== '' && other.segments[segments.length - 1] === '+';
}

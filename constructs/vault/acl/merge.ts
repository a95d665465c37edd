import { groupBy } from './group-by';
import { type Capability, denies, normalRule, type ParameterLimits, type PolicyRule } from './rule';

/**
 * Merges two stanzas for one path as Vault does. A deny wins. Otherwise the result has all their capabilities, and all their limits. So
 * two policies together can allow less than one of them, or nothing if the limits exclude each other.
 *
 * Both rules must be in their normal form.
 *
 * @public
 */
export function mergeRules(existing: PolicyRule, next: PolicyRule): PolicyRule {
  return mergeStanzas([existing, next]);
}

/** Like {@link mergeRules}, for one or more stanzas in their order. */
export function mergeStanzas(rules: readonly PolicyRule[]): PolicyRule {
  const first = rules[0]!;
  if (rules.length === 1) return first;
  if (rules.some(denies)) return { path: first.path, capabilities: ['deny'] };
  const comment = rules.find((rule) => rule.comment)?.comment;
  const groups = rules.flatMap((rule) => rule.controlGroup ?? []);
  return normalRule({
    path: first.path,
    capabilities: rules.flatMap((rule) => rule.capabilities as readonly Capability[]),
    ...(comment && { comment }),
    allowedParameters: mergeLimits(rules.map((rule) => rule.allowedParameters)),
    deniedParameters: mergeLimits(rules.map((rule) => rule.deniedParameters)),
    requiredParameters: rules.flatMap((rule) => rule.requiredParameters ?? []),
    minWrappingTtlSeconds: lowest(rules.map((rule) => rule.minWrappingTtlSeconds)),
    maxWrappingTtlSeconds: lowest(rules.map((rule) => rule.maxWrappingTtlSeconds)),
    // Vault up to 1.21 loses the types of later stanzas if the first has none (acl.go).
    subscribeEventTypes: first.subscribeEventTypes ? rules.flatMap((rule) => rule.subscribeEventTypes ?? []) : [],
    mfaMethods: rules.flatMap((rule) => rule.mfaMethods ?? []),
    ...(groups[0] && { controlGroup: { ...groups[0], factors: groups.flatMap(({ factors }) => factors) } }),
  });
}

/** An empty list means any value, and so replaces all other lists of its parameter. */
function mergeLimits(all: readonly (ParameterLimits | undefined)[]): ParameterLimits {
  const byName = groupBy(
    all.flatMap((limits) => Object.entries(limits ?? {})),
    ([name]) => name,
  );
  return Object.fromEntries(
    [...byName].map(([name, entries]) => {
      const lists = entries.map(([, values]) => values);
      return [name, lists.some((values) => values.length === 0) ? [] : lists.flat()];
    }),
  );
}

/** Zero means no limit. */
function lowest(ttls: readonly (number | undefined)[]): number {
  return ttls.reduce<number>((low, ttl = 0) => (low && ttl ? Math.min(low, ttl) : low || ttl), 0);
}

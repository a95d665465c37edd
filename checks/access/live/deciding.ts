// A running Vault has too many secrets and principals to store the matching rule for each pair. So rules are matched on demand.

import { compare, matches, type Pattern, patternOf } from '../../../constructs/vault/acl/pattern';
import type { Access, AccessReport, PrincipalReport } from '../report';

const patterns = new WeakMap<Access, Pattern>();

function patternIn(access: Access): Pattern {
  if (!patterns.has(access)) patterns.set(access, patternOf(access.path));
  return patterns.get(access)!;
}

/**
 * Returns a function that finds the rule that Vault applies to a principal at this path, as `sys/capabilities` does. The rule can come
 * from the policy `default`.
 */
export function decidingAt(
  path: string,
  { principals }: AccessReport,
): (principal: PrincipalReport) => Access | undefined {
  const ofDefault = principals.find(({ name }) => name === 'default')!.access;
  const best = (rules: readonly Access[], asked: string): Access | undefined =>
    rules
      .filter((one) => matches(patternIn(one), asked))
      // For equal paths, the principal's own rule stays first. It already includes the capabilities from `default`.
      .sort((a, b) => (a.path === b.path ? 0 : compare(patternIn(a), patternIn(b)).order))[0];
  return ({ access, withoutDefault }) => {
    const rules = withoutDefault ? access : [...access, ...ofDefault];
    const direct = best(rules, path);
    if (!path.endsWith('/') || direct?.path === path) return direct;
    // For a list, Vault tries the path without its slash first.
    return best(rules, path.slice(0, -1)) ?? direct;
  };
}

/** Returns the condition under which a rule with unresolved templates allows reading a path, such as `identity.entity.name is 'alice'`. */
export function conditionFor(path: string, { path: rule, capabilities }: Access): string | undefined {
  if (!rule.includes('{{') || !capabilities.includes('read')) return undefined;
  const parts = rule.split(/\{\{(.*?)\}\}/s);
  const source = parts
    .map((part, index) => (index % 2 === 1 ? '(.+?)' : part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')))
    .join('')
    .replace(/(?<=^|\/)\\\+(?=\/|$)/g, '[^/]*')
    .replace(/\\\*$/, '.*');
  const values = new RegExp(`^${source}$`, 's').exec(path)?.slice(1);
  return values?.map((value, index) => `${parts[2 * index + 1]} is '${value}'`).join(' and ');
}

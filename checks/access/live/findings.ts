import { compareVersions } from '../../../config/compare-versions';
import { UserError } from '../../../constructs/user-error';
import type { FindingOf } from '../../../constructs/vault/acl/finding';
import { groupBy } from '../../../constructs/vault/acl/group-by';
import { meet, withSlash } from '../../../constructs/vault/acl/overlap';
import { patternOf } from '../../../constructs/vault/acl/pattern';
import { PatternIndex } from '../../../constructs/vault/acl/pattern-index';
import { review } from '../../../constructs/vault/acl/review';
import { policiesOf, policyNames } from '../../comparison/fields';
import { mountOf } from '../mount-of';
import { isCeiling, type ParsedPolicies, type ParsedPolicy, type Scope } from './policies';
import type { LivePrincipal } from './principals';
import { allPolicies } from './tokens';

type Finding = FindingOf<string>;

/** Runs `acl lint` on each policy, and on each pair of overlapping policies that some token has together. */
export function policyFindings(
  policies: ParsedPolicies,
  principals: readonly LivePrincipal[],
  kv2Mounts: ReadonlySet<string>,
): readonly Finding[] {
  const reviewed = (together: readonly ParsedPolicy[]): readonly Finding[] => {
    const { name, namespace } = together[0]!;
    const mounts = together.flatMap(({ rules }) =>
      rules.flatMap(({ path }) => mountOf(namespace + path, kv2Mounts) ?? []),
    );
    try {
      return review(
        together.map((policy) => ({ name: policy.name, rules: policy.rules })),
        mounts.map((path) => path.slice(namespace.length)),
      );
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      return [{ lint: 'not-linted', policy: name, message: error.message }];
    }
  };
  const written = [...policies.byName.values()].filter((policy) => !isCeiling(policy));
  const alone = written.flatMap((policy) => reviewed([policy]));
  const all = [...policies.ignored, ...alone, ...overlappingPairs(written, principals).flatMap(reviewed)];
  return [...groupBy(all, ({ lint, policy, line, message }) => `${lint} ${policy} ${line} ${message}`).values()].map(
    ([first]) => first!,
  );
}

function overlappingPairs(policies: readonly ParsedPolicy[], principals: readonly LivePrincipal[]) {
  const rules = policies.flatMap((policy) => policy.rules.map(({ path }) => ({ policy, pattern: patternOf(path) })));
  const index = new PatternIndex(rules, ({ pattern }) => pattern);
  const byName = groupBy(rules, ({ policy }) => policy.name);
  const tokensWith = groupBy(
    principals.flatMap((principal) => allPolicies(principal).map((name) => ({ name, principal }))),
    ({ name }) => name,
  );
  const pairs = new Map<string, readonly ParsedPolicy[]>();
  for (const [name, tokens] of tokensWith) {
    const beside = new Set(tokens.flatMap(({ principal }) => allPolicies(principal)));
    for (const { policy, pattern } of byName.get(name) ?? []) {
      // A rule for `a/b` also applies to a list request for `a/b/`.
      for (const shape of [pattern, withSlash(pattern)]) {
        for (const { policy: other, pattern: its } of index.near(shape)) {
          if (other === policy || !beside.has(other.name) || other.namespace !== policy.namespace) continue;
          const pair = policy.name < other.name ? [policy, other] : [other, policy];
          if (meet(shape, its) !== undefined) pairs.set(`${pair[0]!.name}\n${pair[1]!.name}`, pair);
        }
      }
    }
  }
  return [...pairs.values()];
}

/** Finds roles, entities and groups that refer to a missing policy, or to the policy `root`. */
export function namingFindings({ prefix, contents }: Scope): readonly Finding[] {
  const { auths, entities, groups, unreadable } = contents;
  const by = (place: string, names: readonly string[]) => names.map((name) => ({ name, place }));
  const uses = [
    ...auths.flatMap(({ path, config = {}, roles }) => [
      ...by(`auth/${path}`, [...policiesOf(config), ...policyNames(config['unregistered_user_policies'])]),
      ...roles.flatMap(({ folder, name, data }) => by(`auth/${path}/${folder}/${name}`, policiesOf(data))),
    ]),
    ...groups.flatMap(({ name, policies }) => by(`group ${name}`, policyNames(policies))),
    ...entities.flatMap(({ name, policies }) => by(`entity ${name}`, policyNames(policies))),
  ];
  const existing = new Set(contents.policies.map(({ name }) => name));
  const refused = new Set(unreadable.map(({ path }) => path));
  return [...groupBy(uses, ({ name }) => name)].flatMap(([name, all]) => {
    const places = all.map(({ place }) => place).filter((place) => name !== 'root' || !place.startsWith('auth/token/'));
    const named = `${places.slice(0, 3).join(', ')}${places.length > 3 ? ` and ${places.length - 3} more` : ''}`;
    const isUnknown = refused.has('sys/policies/acl/') || refused.has(`sys/policies/acl/${name}`);
    if (existing.has(name) || places.length === 0 || (isUnknown && name !== 'root')) return [];
    const [lint, message] =
      name === 'root'
        ? ['root', `Named by ${named}. Vault refuses a login that would get root. Name another policy.`]
        : [
            'missing-policy',
            `Named by ${named}, but it does not exist. Whoever creates it gives them access. Remove the name.`,
          ];
    return { lint, policy: prefix + name, message };
  });
}

/** For each minor version of Vault, the first patch that refuses a wildcard in the value of a template. All versions from 2.1 refuse it. */
const firstToRefuse = ['1.19.17', '1.20.11', '1.21.6', '2.0.1'];

export function refusesWildcards(version: string): boolean {
  const first = firstToRefuse.find((patch) => version.startsWith(patch.replace(/\d+$/, '')));
  return compareVersions(version, first ?? '2.1') >= 0;
}

/** Returns a finding if the value of a template has a wildcard. */
export function wildcardFinding(
  principal: LivePrincipal,
  policies: ParsedPolicies,
  refuses: boolean,
): Finding | undefined {
  const [directive, value] = [...principal.values].find((entry) => /[*+]/.test(entry[1])) ?? [];
  if (directive === undefined) return undefined;
  const { name } = policies.named(allPolicies(principal)).find(({ directives }) => directives.includes(directive))!;
  const effect = refuses
    ? 'Vault ignores the rules with this template'
    : 'this version of Vault can read that as a wildcard';
  const message = `${directive} is '${value}' for ${principal.name}, so ${effect}. Use an ID, or change the value.`;
  return { lint: 'template-wildcard', policy: name, message };
}

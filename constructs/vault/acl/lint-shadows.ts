import { Acl, type MergedRule, type Policy } from './acl';
import type { Finding } from './finding';
import type { Operation } from './operations';
import { covers, foldersOf, meet, withSlash } from './overlap';
import { compare } from './pattern';
import { denies, type PolicyRule } from './rule';

/** Finds rules that change the effect of rules on other paths. */
export function lintShadows(acl: Acl, policies: readonly Policy[]): readonly Finding[] {
  return [
    ...acl.rules.filter(({ rule }) => denies(rule)).flatMap((deny) => shadowedDenies(acl, deny)),
    ...acl.rules.flatMap((rule) => shadowingExact(acl, rule, policies)),
    ...acl.rules.flatMap((rule) => deadRule(acl, rule)),
    ...listOrder(acl, policies),
  ];
}

function shadowedDenies(acl: Acl, deny: MergedRule): readonly Finding[] {
  return acl.rules.flatMap((rule) => {
    const path = meet(deny.pattern, rule.pattern);
    const op = operationsOf(rule)[0];
    const { order, because } = compare(rule.pattern, deny.pattern);
    if (path === undefined || !op || order > 0 || acl.decide({ path, op }).by !== rule) return [];
    return {
      ...placeOf(deny),
      lint: 'shadowed-deny' as const,
      message:
        `The deny does not apply to '${path}', because ${nameOf(rule)} decides there: ${because}. ` +
        `Deny '${rule.pattern.path}' as well, or narrow that rule.`,
      witness: { path, op },
    };
  });
}

function shadowingExact(acl: Acl, exact: MergedRule, policies: readonly Policy[]): readonly Finding[] {
  const { kind, literal: path } = exact.pattern;
  const [, next] = kind === 'exact' ? acl.matching(path) : [];
  if (!next || denies(exact.rule)) return [];
  const rest = new Acl(policies.map((policy) => ({ ...policy, rules: policy.rules.filter(isNotOn(path, policy)) })));
  const missing = operationsOf(next).filter(
    (op) => !operationsOf(exact).includes(op) && rest.decide({ path, op }).by?.pattern.path === next.pattern.path,
  );
  const [op] = missing;
  if (!op) return [];
  return [
    {
      ...placeOf(exact),
      lint: 'shadowing-exact',
      message:
        `The rule hides ${nameOf(next)}, which grants ${missing.join(', ')}: an exact path has priority over wildcards. ` +
        `Add the missing capabilities, or deny the path.`,
      witness: { path, op },
    },
  ];
}

function isNotOn(path: string, { namespace = '' }: Policy) {
  return (rule: PolicyRule) => namespace + rule.path !== path;
}

function deadRule(acl: Acl, dead: MergedRule): readonly Finding[] {
  const { kind, literal } = dead.pattern;
  if (kind === 'exact') {
    if (!literal.startsWith('/')) return [];
    const message =
      'Vault removes leading slashes from requests, so the rule never applies. Write the path without them.';
    return [{ ...placeOf(dead), lint: 'dead-rule', message, witness: { path: literal, op: 'read' } }];
  }
  const winner = acl.rules.find(
    (rule) =>
      rule !== dead &&
      rule.pattern.kind !== 'exact' &&
      covers(rule.pattern, dead.pattern) &&
      compare(rule.pattern, dead.pattern).order < 0,
  );
  if (!winner) return [];
  const message =
    `The rule never applies, because ${nameOf(winner)} decides the same paths: ` +
    `${compare(winner.pattern, dead.pattern).because}. Delete one of them.`;
  const path = meet(winner.pattern, dead.pattern)!;
  return [{ ...placeOf(dead), lint: 'dead-rule', message, witness: { path, op: 'read' } }];
}

/** Finds lists that Vault and OpenBao decide differently, because one prefers the rule for `a/b`, and the other the rule for `a/b/`. */
function listOrder(vault: Acl, policies: readonly Policy[]): readonly Finding[] {
  const wildcards = vault.rules.filter(({ pattern }) => pattern.kind !== 'exact');
  const slashed = wildcards.map(({ pattern }) => withSlash(pattern));
  const paths = new Set<string | undefined>();
  for (const { pattern } of wildcards) {
    const folders = foldersOf(pattern);
    if (folders) for (const other of slashed) paths.add(meet(folders, other));
  }
  if (paths.size === 0) return [];
  const openbao = new Acl(policies, { listOrder: 'openbao' });
  return [...paths].flatMap((path) => {
    if (path === undefined) return [];
    const [inVault, inOpenbao] = [vault, openbao].map((acl) => acl.decide({ path, op: 'list' }));
    if (!inVault?.by || !inOpenbao?.by || inVault.allowed === inOpenbao.allowed) return [];
    const verb = (allowed: boolean) => (allowed ? 'allows' : 'refuses');
    const bare = path.slice(0, -1);
    return {
      ...placeOf(inOpenbao.by),
      lint: 'list-order' as const,
      message:
        `Vault ${verb(inVault.allowed)} a list of '${path}', because of ${nameOf(inVault.by)}. OpenBao ${verb(inOpenbao.allowed)} it, ` +
        `because of this rule. Add a rule for '${bare}'.`,
      witness: { path, op: 'list' },
    };
  });
}

function operationsOf({ rule }: MergedRule): readonly Operation[] {
  return rule.capabilities.filter((capability) => capability !== 'sudo' && capability !== 'deny');
}

function nameOf({ pattern, sources: [source] }: MergedRule): string {
  return `"${pattern.path}" (${source!.policy}${source!.line === undefined ? '' : ` line ${source!.line}`})`;
}

function placeOf({ pattern, sources: [source] }: MergedRule): Pick<Finding, 'policy' | 'path' | 'line'> {
  return { ...source!, path: pattern.path };
}

import { UserError } from '../../user-error';
import { Acl, type MergedRule, type Policy } from './acl';
import { type Finding, placeOfMerged as placeOf } from './finding';
import { adviceToGrant, adviceToRemove, policiesWith } from './internal/advice';
import { isBuiltInRule, isDefaultPolicy } from './internal/default-policy';
import { type Operation, operationsIn } from './operations';
import { covers, foldersOf, meet, withSlash } from './overlap';
import { compare, type Pattern } from './pattern';
import { PatternIndex } from './pattern-index';
import { denies } from './rule';

/** One rule decides a path in place of another. */
export interface Shadow {
  readonly lint: 'shadowed-deny' | 'shadowing-exact' | 'dead-rule' | 'list-order';
  readonly winner: MergedRule;
  readonly loser: MergedRule;
  readonly path: string;
  /** Operations whose result the winner changes. */
  readonly operations: readonly Operation[];
}

export interface ShadowOptions {
  /** Returns the operations that are worth a finding. @default - all */
  readonly relevant?: (shadow: Shadow) => readonly Operation[];
  /** Most pairs of rules to compare. More are a `UserError`. @default - no limit */
  readonly maxPairs?: number;
}

interface Context {
  readonly acl: Acl;
  readonly relevant: (shadow: Shadow) => readonly Operation[];
  readonly near: <Item>(index: PatternIndex<Item>, shape: Pick<Pattern, 'segments' | 'open'>) => readonly Item[];
}

/** Finds rules that change the effect of rules on other paths. */
export function lintShadows(acl: Acl, policies: readonly Policy[], options: ShadowOptions = {}): readonly Finding[] {
  const { relevant = ({ operations }) => operations, maxPairs = Number.POSITIVE_INFINITY } = options;
  let pairs = 0;
  const near: Context['near'] = (index, shape) => {
    const found = index.near(shape);
    pairs += found.length;
    if (pairs <= maxPairs) return found;
    throw new UserError(
      `more than ${maxPairs.toLocaleString('en')} pairs of rules overlap, the limit. Split the policy.`,
    );
  };
  const context = { acl, relevant, near };
  const wildcards = acl.rules.filter(({ pattern }) => pattern.kind !== 'exact');
  return [
    ...shadowedDenies(context),
    ...shadowingExact(context, wildcards),
    ...deadRules(context, wildcards),
    ...listOrder(context, wildcards, policies),
  ];
}

function shadowedDenies({ acl, relevant, near }: Context): readonly Finding[] {
  const granting = indexOf(acl.rules.filter((rule) => operationsIn(rule.rule).length > 0));
  const denying = acl.rules.filter(({ rule }) => denies(rule));
  return denying.flatMap((deny) =>
    near(granting, deny.pattern).flatMap((rule): Finding | [] => {
      const path = meet(deny.pattern, rule.pattern);
      const operations = operationsIn(rule.rule);
      const { order, because } = compare(rule.pattern, deny.pattern);
      if (path === undefined || order > 0 || acl.decide({ path, op: operations[0]! }).by !== rule) return [];
      const [op] = relevant({ lint: 'shadowed-deny', winner: rule, loser: deny, path, operations });
      if (!op) return [];
      const message =
        `The deny does not apply to '${path}', because ${nameOf(rule)} decides there: ${because}. ` +
        `Deny '${rule.pattern.path}' as well, or narrow that rule.`;
      return { ...placeOf(deny), lint: 'shadowed-deny', message, witness: { path, op } };
    }),
  );
}

function shadowingExact({ acl, relevant }: Context, wildcards: readonly MergedRule[]): readonly Finding[] {
  const byPath = new Map(acl.rules.map((rule) => [rule.pattern.path, rule]));
  const rest = new Acl([{ name: 'wildcards', rules: wildcards.map(({ rule }) => rule) }]);
  return acl.rules.flatMap((exact): Finding | [] => {
    const { kind, literal: path } = exact.pattern;
    if (kind !== 'exact' || denies(exact.rule) || path.startsWith('/') || isBuiltInRule(exact)) return [];
    const decides = (op: Operation) => {
      const bare = /^(list|subscribe)$/.test(op) && path.endsWith('/') ? byPath.get(path.slice(0, -1)) : undefined;
      const by = bare?.pattern.kind === 'exact' ? bare : rest.decide({ path, op }).by;
      return by && byPath.get(by.pattern.path);
    };
    const next = decides('read');
    if (!next) return [];
    const operations = operationsIn(next.rule).filter(
      (op) => !operationsIn(exact.rule).includes(op) && decides(op) === next,
    );
    const missing = relevant({ lint: 'shadowing-exact', winner: exact, loser: next, path, operations });
    const [op] = missing;
    if (!op) return [];
    const message =
      `The rule hides ${nameOf(next)}, which grants ${missing.join(', ')}: an exact path has priority over wildcards. ` +
      hiddenRuleAdvice(exact, next);
    return { ...placeOf(exact), lint: 'shadowing-exact', message, witness: { path, op } };
  });
}

function hiddenRuleAdvice(exact: MergedRule, hidden: MergedRule): string {
  const narrow = policiesWith(exact);
  const [wide = '', ...others] = policiesWith(hidden);
  // The wide policy alone already allows all that the copy allows.
  if (others.length === 0 && !narrow.includes(wide) && !isDefaultPolicy(wide)) {
    return (
      `If that is not intended, copy the hidden rule to the path '${exact.pattern.path}' in the policy ${wide}. ` +
      `Do not widen ${narrow.join(' or ')}: others can have it without ${wide}.`
    );
  }
  return adviceToGrant(
    'Narrow the wildcard, or deny the path. Add these capabilities only if everyone with this policy should have them.',
    exact,
    hidden,
  );
}

function deadRules({ acl, relevant, near }: Context, wildcards: readonly MergedRule[]): readonly Finding[] {
  const index = indexOf(wildcards);
  return acl.rules.flatMap((dead): Finding | [] => {
    const { kind, literal, segments } = dead.pattern;
    if (kind === 'exact') {
      if (!literal.startsWith('/')) return [];
      const message = `Vault removes leading slashes from requests, so the rule never applies. ${adviceToGrant('Write the path without them.', dead)}`;
      return { ...placeOf(dead), lint: 'dead-rule', message, witness: { path: literal, op: 'read' } };
    }
    // A rule that covers this one also matches its shortest path. No literal segment equals the line break.
    const shortest = { segments: segments.map((segment) => (segment === '+' ? '\n' : segment)), open: false };
    const winner = near(index, shortest).find(
      (rule) => rule !== dead && covers(rule.pattern, dead.pattern) && compare(rule.pattern, dead.pattern).order < 0,
    );
    if (!winner) return [];
    const path = meet(winner.pattern, dead.pattern)!;
    if (relevant({ lint: 'dead-rule', winner, loser: dead, path, operations: ['read'] }).length === 0) return [];
    const message =
      `The rule never applies, because ${nameOf(winner)} decides the same paths: ` +
      `${compare(winner.pattern, dead.pattern).because}. ${adviceToRemove('Delete one of them.', dead, winner)}`;
    return { ...placeOf(dead), lint: 'dead-rule', message, witness: { path, op: 'read' } };
  });
}

/** Finds lists that Vault and OpenBao decide differently, because one prefers the rule for `a/b`, and the other the rule for `a/b/`. */
function listOrder(
  context: Context,
  wildcards: readonly MergedRule[],
  policies: readonly Policy[],
): readonly Finding[] {
  const { acl: vault, relevant, near } = context;
  const slashed = new PatternIndex(
    wildcards.map(({ pattern }) => withSlash(pattern)),
    (shape) => shape,
  );
  const paths = new Set<string | undefined>();
  for (const { pattern } of wildcards) {
    const folders = foldersOf(pattern);
    if (folders) for (const other of near(slashed, folders)) paths.add(meet(folders, other));
  }
  if (paths.size === 0) return [];
  const openbao = new Acl(policies, { listOrder: 'openbao' });
  return [...paths].flatMap((path): Finding | [] => {
    if (path === undefined) return [];
    const [inVault, inOpenbao] = [vault, openbao].map((acl) => acl.decide({ path, op: 'list' }));
    if (!inVault?.by || !inOpenbao?.by || inVault.allowed === inOpenbao.allowed) return [];
    const [op] = relevant({ lint: 'list-order', winner: inVault.by, loser: inOpenbao.by, path, operations: ['list'] });
    if (!op) return [];
    const folder = path.slice(0, -1);
    const advice = denies(inOpenbao.by.rule)
      ? `Deny '${folder}' as well.`
      : adviceToGrant(`Add a rule for '${folder}'.`, inOpenbao.by, inVault.by);
    const verb = (allowed: boolean) => (allowed ? 'allows' : 'refuses');
    const message =
      `Vault ${verb(inVault.allowed)} a list of '${path}', because of ${nameOf(inVault.by)}. OpenBao ${verb(inOpenbao.allowed)} it, ` +
      `because of this rule. ${advice}`;
    return { ...placeOf(inOpenbao.by), lint: 'list-order', message, witness: { path, op } };
  });
}

function indexOf(rules: readonly MergedRule[]): PatternIndex<MergedRule> {
  return new PatternIndex(rules, ({ pattern }) => pattern);
}

function nameOf({ pattern, sources: [source] }: MergedRule): string {
  return `"${pattern.path}" (${source!.policy}${source!.line === undefined ? '' : ` line ${source!.line}`})`;
}

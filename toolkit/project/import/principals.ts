import type { LivePolicy } from '../../../checks/access/live/contents';
import { UserError } from '../../../constructs/user-error';
import { denies, type PolicyRule } from '../../../constructs/vault/acl/rule';
import { mistakesOf } from '../../../constructs/vault/policy-mistakes';
import { Principal } from '../../../constructs/vault/principal';
import { paragraph } from '../../text';
import type { Adoption } from './adoption';
import type { AuthMethods } from './auth-methods';
import { Code, Constant, created, type Statement, self } from './code';
import { type FoundGrant, grantsFor } from './grants';
import { commentsOf, documentOf } from './policy-text';

/** A principal that the tenant declares. Its logins follow its rules. */
export interface DeclaredPrincipal {
  readonly constant: Constant;
  readonly statements: Statement[];
}

/** Declares a principal with the name and the rules of a policy. */
export function declarePrincipal(
  adoption: Adoption,
  methods: AuthMethods,
  { name, text }: LivePolicy,
): DeclaredPrincipal | undefined {
  return adoption.attempt('policy', `sys/policies/acl/${name}`, text, () => {
    const rules = documentOf(text).merged();
    if (rules.length === 0) throw new UserError('It has no rule.');
    const trial = new Principal(adoption.scope(), name);
    for (const rule of rules) trial.add(trial, rule);

    const constant = new Constant(name, 'policy');
    const comments = commentsOf(text);
    const unprinted = new Set(comments.keys());
    const above = (paths: readonly string[]) =>
      paths.flatMap((path) => (unprinted.delete(path) ? comments.get(path)! : []));
    const { grants, plain } = grantsFor(rules, adoption.grantable, (grant) => isPossible(adoption, grant));
    const statements: Statement[] = [
      { constant, callee: created('Principal'), args: [self, name] },
      ...grants.map(({ target, method, args, adds }) => ({
        comments: above(Object.keys(adds)),
        callee: target.dot(method),
        args: [constant, ...args],
      })),
      ...plain.map((rule) => ({
        comments: above([rule.path]),
        ...plainRule(constant, rule, withAccessors(rule.path, adoption, methods)),
      })),
    ];
    const mistakes = mistakesOf({ name, rules });
    if (mistakes.length > 0) {
      statements.push({
        comments: mistakes.flatMap(({ path, message }) => paragraph('', `${path ?? name}: ${message}`)),
        callee: constant.dot('accept'),
        args: [...new Set(mistakes.map(({ lint }) => lint))],
      });
    }
    adoption.sections.principals.push(statements);
    return { constant, statements };
  });
}

/** A key refuses the grants that its type cannot serve. */
function isPossible(adoption: Adoption, { target, method }: FoundGrant): boolean {
  try {
    if (target.value) Reflect.get(target.value, method).call(target.value, new Principal(adoption.scope(), 'trial'));
    return true;
  } catch (error) {
    if (error instanceof UserError) return false;
    throw error;
  }
}

function plainRule(principal: Constant, rule: PolicyRule, path: Code | string): Statement {
  if (Object.keys(rule).length > 2) return { callee: principal.dot('add'), args: [self, { ...rule, path }] };
  if (denies(rule)) return { callee: principal.dot('deny'), args: [self, path] };
  return { callee: principal.dot('allow'), args: [self, path, ...rule.capabilities] };
}

/** Each Vault generates its own accessors, so a template takes them from the auth methods. */
function withAccessors(path: string, { vault }: Adoption, methods: AuthMethods): Code | string {
  const parts = path.split(/(?<=\{\{identity\.entity\.aliases\.)(\w+)/).map((part, index) => {
    const auth = index % 2 === 1 && vault.auths.find(({ accessor, type }) => accessor === part && type !== 'token');
    return auth ? methods.of(auth) : part;
  });
  if (parts.every((part) => typeof part === 'string')) return path;
  const quoted = (text: string) =>
    JSON.stringify(text)
      .slice(1, -1)
      .replace(/`|\$(?=\{)/g, '\\$&');
  return new Code((names) => {
    const texts = parts.map((part) => (typeof part === 'string' ? quoted(part) : `\${${part.print(names)}.accessor}`));
    return `\`${texts.join('')}\``;
  });
}

import { Acl } from '../../../constructs/vault/acl/acl';
import { groupBy } from '../../../constructs/vault/acl/group-by';
import { CAPABILITIES, type PolicyRule } from '../../../constructs/vault/acl/rule';
import type { Login } from '../logins';
import { valueFor } from './identities';
import { isCeiling, type ParsedPolicies } from './policies';
import { allPolicies, type Token } from './tokens';

/** A set of tokens with the same access: they have the same policies, and the same values for their templates. */
export interface LivePrincipal extends Pick<Login, 'policies' | 'defaultPolicy'> {
  readonly name: string;
  readonly logins: readonly Login[];
  /** Values of the templates, by expression. A value that is only known at the login is missing. */
  readonly values: ReadonlyMap<string, string>;
}

type Unnamed = Omit<LivePrincipal, 'name'>;

/**
 * Groups tokens into principals, sorted by name. The principal `default` stands for tokens without other policies. There is also a
 * principal for `root`, and one for each policy that no login has.
 */
export function principalsOf(tokens: readonly Token[], policies: ParsedPolicies): readonly LivePrincipal[] {
  const found = new Map<string, Unnamed & { readonly logins: Login[] }>();
  const add = (kind: Pick<Login, 'policies' | 'defaultPolicy' | 'entity' | 'group'>, values: Unnamed['values']) => {
    const key = JSON.stringify([kind.entity, kind.group, kind.policies, kind.defaultPolicy, [...values]]);
    if (!found.has(key))
      found.set(key, { policies: kind.policies, defaultPolicy: kind.defaultPolicy, values, logins: [] });
    return found.get(key)!;
  };
  add({ policies: [], defaultPolicy: true }, new Map());
  add({ policies: ['root'], defaultPolicy: false }, new Map());
  for (const { login, who } of tokens) {
    const directives = policies.named(allPolicies(login)).flatMap((policy) => policy.directives);
    const values = directives.map((directive) => [directive, valueFor(directive, who)] as const);
    const known = values.filter((entry): entry is readonly [string, string] => entry[1] !== undefined);
    const { logins } = add(login, new Map(known));
    // A role for several service accounts gives a token for each.
    if (logins.at(-1)?.at !== login.at) logins.push(login);
  }
  const attached = new Set(['default', ...tokens.flatMap(({ login }) => login.policies)]);
  for (const policy of policies.byName.values()) {
    if (attached.has(policy.name) || isCeiling(policy)) continue;
    add({ policies: [policy.name], defaultPolicy: policy.namespace === '' }, new Map());
  }
  return withNames([...found.values()]).sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Gives each principal a unique name, by adding details to equal names until they differ. The first principal is `default`, and keeps its name. */
function withNames(all: readonly Unnamed[]): LivePrincipal[] {
  const additions: readonly ((one: Unnamed, index: number) => string)[] = [
    ({ defaultPolicy }) => (defaultPolicy ? '' : ' without default'),
    ({ logins: [login] }) => (login ? ` at ${login.at}` : ''),
    ({ values }) => ` (${[...new Set(values.values())].filter(Boolean).join(', ') || 'any'})`,
    (_, index) => ` #${index + 1}`,
  ];
  const named = all.map((one) => ({ ...one, name: shortName(one) }));
  for (const addition of additions) {
    for (const same of groupBy(named, ({ name }) => name).values()) {
      const added = same.map(addition);
      if (new Set(added).size === 1) continue;
      for (const [index, one] of same.entries()) if (one !== named[0]) one.name += added[index];
    }
  }
  return named;
}

function shortName({ policies, defaultPolicy, logins: [login] }: Unnamed): string {
  if (login?.entity !== undefined) return login.entity.startsWith('entity_') ? login.entity : `entity ${login.entity}`;
  if (login?.group !== undefined) return `group ${login.group}`;
  return policies.join(' + ') || (defaultPolicy ? 'default' : 'no policy');
}

const everything: PolicyRule = { path: '*', capabilities: CAPABILITIES };

/**
 * The rules of a principal. Templates without a known value stay as they are.
 *
 * @param refusesWildcards Whether Vault treats a value with `*` or `+` as missing.
 */
export function aclOf(principal: LivePrincipal, policies: ParsedPolicies, refusesWildcards: boolean): Acl {
  if (principal.policies.includes('root')) return new Acl([{ name: 'root', rules: [everything] }]);
  const filled = (rule: PolicyRule): readonly PolicyRule[] => {
    if (!rule.path.includes('{{')) return [rule];
    let hasAll = true;
    const path = rule.path.replace(/\{\{(.*?)\}\}/gs, (template, directive: string) => {
      const value = principal.values.get(directive) ?? template;
      hasAll &&= value !== '' && !(refusesWildcards && /[*+]/.test(value));
      return value;
    });
    // Vault ignores a rule if one of its templates has no value.
    return hasAll ? [{ ...rule, path: rule.path.startsWith('{{') ? path.replace(/^\//, '') : path }] : [];
  };
  return new Acl(
    policies
      .named(allPolicies(principal))
      .map((policy) => (policy.directives.length > 0 ? { ...policy, rules: policy.rules.flatMap(filled) } : policy)),
  );
}

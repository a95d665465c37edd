import { groupBy } from '../../../constructs/vault/acl/group-by';
import { listIn, policyNames } from '../../comparison/fields';
import type { Login, PolicyOrigin } from '../logins';
import type { LiveAlias, LiveEntity } from './contents';
import { type Group, Groups, type Who } from './identities';
import { Method } from './method';
import { GroupOrigins } from './origins';
import type { ParsedPolicies, Scope } from './policies';
import { fromParts, type Role } from './roles';

/** A kind of token: the login that creates it, and its identity. */
export interface Token {
  readonly login: Login;
  readonly who: Who;
}

/**
 * Returns every kind of token: one for each role, for each external group at a role, and for each entity whose access differs from its role's.
 *
 * @param withOrigins Whether each login records where its policies are attached.
 */
export function tokensOf(scopes: readonly Scope[], policies: ParsedPolicies, withOrigins: boolean): readonly Token[] {
  const groups = new Groups(scopes);
  const methods = scopes.flatMap((scope) => scope.contents.auths.map((auth) => new Method(auth, scope)));
  const byAccessor = new Map(methods.map((method) => [method.auth.accessor, method]));
  const groupOrigins = new GroupOrigins(groups, byAccessor);
  const isPersonal = ({ login }: Token) => policies.named(allPolicies(login)).some((policy) => policy.isPersonal);

  const tokenOf = (method: Method, role: Role, who: Pick<Who, 'entity' | 'alias'>, direct: readonly Group[]): Token => {
    const { prefix } = method.scope;
    const reported = role.groups.flatMap((name) => groups.withAlias(method.auth.accessor, name));
    const all = groups.withParents([...direct, ...reported]);
    // The policies of a group apply to tokens of its own namespace, and of those above it.
    const ofGroups = all.filter((group) => group.prefix.startsWith(prefix)).flatMap((group) => named(group, group));
    const ofEntity = typeof who.entity === 'string' ? [] : named(who.entity, method.scope);
    const login = loginOf(method, role, [...named(role, method.scope), ...ofEntity, ...ofGroups]);
    const origins = withOrigins && [
      ...ownOrigins(method, role, who.entity),
      ...[...new Set([...direct, ...reported])].flatMap((group) => groupOrigins.of(group, prefix)),
    ];
    return { login: origins ? { ...login, origins } : login, who: { ...who, method, groups: all } };
  };
  const newcomers = (method: Method, role: Role, direct: readonly Group[] = []) =>
    canLogIn(method, role)
      ? method.fieldsOf(role).map((alias) => tokenOf(method, role, { entity: entityBy(method, role), alias }, direct))
      : [];

  /** Paths of roles that have exactly one entity. The report lists that entity instead of the role, or neither if the entity is disabled. */
  const taken = new Set<string>();
  const ofAlias = (entity: LiveEntity, alias: LiveAlias): readonly Token[] => {
    const method = byAccessor.get(alias.accessor);
    if (!method) return [];
    const direct = groups.containing(entity.id);
    const reported = direct.flatMap((group) => (group.alias?.accessor === alias.accessor ? group.alias.name : []));
    return method.rolesFor(alias, reported).flatMap((role) => {
      // A role can bind several service accounts, so these fields come from the stored alias instead.
      const fields = Object.entries(method.fieldsOf(role)[0] ?? {}).filter(([key]) => !key.includes('service_account'));
      const token = tokenOf(method, role, { entity, alias: Object.fromEntries(fields) }, direct);
      const differs = reported.length > 0 || [entity, ...token.who.groups].some((one) => one.policies.length > 0);
      if (!canLogIn(method, role) || !(entity.disabled || differs || isPersonal(token))) return [];
      if (method.isOnlyAlias(role, alias)) taken.add(token.login.at);
      // The alias of an AppRole is its role ID, which is a credential.
      const bound = [...token.login.bound, ...(method.kind.alias === 'role' ? [] : [`alias ${alias.name}`])];
      return entity.disabled ? [] : { ...token, login: { ...token.login, bound, entity: labelOf(entity, method) } };
    });
  };
  const ofEntities = scopes
    .flatMap(({ contents }) => contents.entities)
    .flatMap((entity) => entity.aliases.flatMap((alias) => ofAlias(entity, alias)));

  const ofRoles = methods.flatMap((method) => method.roles.flatMap((role) => newcomers(method, role)));
  const ofGroups = groups.all.flatMap((group) => {
    const method = byAccessor.get(group.alias?.accessor ?? '');
    if (!method || !group.alias) return [];
    const { name } = group.alias;
    return method
      .rolesInto(name)
      .filter((role) => role.groups.length === 0)
      .flatMap((role) => newcomers(method, role, [group]))
      .filter((token) => isPersonal(token) || token.who.groups.some((one) => one.policies.length > 0))
      .map(({ login, who }) => ({
        who,
        login: { ...login, group: group.prefix + group.name, bound: [...login.bound, `alias ${name}`] },
      }));
  });
  return [...ofRoles.filter(({ login }) => !taken.has(login.at)), ...ofGroups, ...ofEntities];
}

export function allPolicies({ policies, defaultPolicy }: Pick<Login, 'policies' | 'defaultPolicy'>): readonly string[] {
  return defaultPolicy ? [...policies, 'default'] : policies;
}

function named({ policies }: Pick<Role, 'policies'>, { prefix }: Pick<Scope, 'prefix'>): readonly string[] {
  return policyNames(policies).map((name) => prefix + name);
}

/** Returns the origins of the policies that a token gets from its auth method and from its entity. */
function ownOrigins(method: Method, role: Role, entity: Who['entity']): readonly PolicyOrigin[] {
  const { scope } = method;
  const from = (holder: Pick<Role, 'policies'>, kind: 'auth' | 'entity', name: string) =>
    [...new Set(named(holder, scope))].map((policy) => ({ policy, kind, name }));
  const parts = [...groupBy(role.parts ?? [role], ({ path }) => path)];
  return [
    ...parts.flatMap(([path, same]) => from(fromParts(same), 'auth', method.pathOf(path))),
    ...(typeof entity === 'string' ? [] : from(entity, 'entity', scope.prefix + entity.name)),
  ];
}

function loginOf(method: Method, { path, data, bound }: Role, policies: readonly string[]): Login {
  const { auth } = method;
  return {
    at: method.pathOf(path),
    method: /^(jwt|oidc)$/.test(auth.type) ? String(data['role_type'] ?? auth.type) : auth.type,
    bound,
    policies: [...new Set(policies)].filter((name) => name !== 'default').sort(),
    defaultPolicy: policies.includes('default'),
  };
}

/** Vault refuses a login that would get the policy `response-wrapping` or `root`. Only a token role can give `root`, to a root caller. */
function canLogIn({ auth }: Method, { policies }: Role): boolean {
  return !policies.includes('response-wrapping') && (auth.type === 'token' || !policies.includes('root'));
}

function entityBy({ auth }: Method, { data }: Role): Who['entity'] {
  if (auth.type !== 'token') return 'new';
  if (data['orphan'] !== true) return 'any';
  return listIn(data['allowed_entity_aliases']).length > 0 ? 'new' : 'none';
}

/** Returns the name of an entity for the report. A generated name such as `entity_1a2b3c4d` is followed by the alias. */
function labelOf({ name, aliases }: LiveEntity, { auth, kind, scope }: Method): string {
  if (!/^entity_[0-9a-f]{8}/.test(name)) return scope.prefix + name;
  const { name: alias, metadata } = aliases.find(({ accessor }) => accessor === auth.accessor)!;
  const { role_name: role, service_account_namespace: namespace, service_account_name: account } = metadata;
  const known = kind.alias === 'role' ? role : account ? `${namespace}/${account}` : alias;
  return `${scope.prefix}${name}${known ? ` (${known})` : ''}`;
}

import { groupBy } from '../../../constructs/vault/acl/group-by';
import type { AuthKind } from '../../../constructs/vault/internal/kinds/kind';
import { authKind } from '../../../constructs/vault/internal/kinds/lookup';
import { listIn } from '../../comparison/fields';
import { accepts, candidatesAmong } from './acceptance';
import type { LiveAlias, LiveAuth } from './contents';
import type { Scope } from './policies';
import { fromParts, hasDirectory, isUser, keyAt, type Role, rolesOf } from './roles';

/** Fields of an alias as templates name them, such as `name` or `metadata.role`. */
export type AliasFields = Readonly<Record<string, string>>;

/** An auth method. It finds the roles with which an entity alias, or a member of an external group, can log in. */
export class Method {
  readonly kind: AuthKind;
  readonly roles: readonly Role[];
  private readonly isPartlyRead: boolean;
  private readonly byName: ReadonlyMap<string, readonly Role[]>;
  private readonly candidates: (alias: LiveAlias) => readonly Role[];
  private readonly general: readonly Role[];

  constructor(
    readonly auth: LiveAuth,
    readonly scope: Scope,
  ) {
    this.kind = authKind(auth.type);
    this.roles = rolesOf(auth, scope);
    this.isPartlyRead = scope.contents.unreadable.some(({ path }) => path.startsWith(`auth/${auth.path}/`));
    this.byName = groupBy(this.roles, ({ name }) => keyAt(auth, name));
    this.candidates = candidatesAmong(this.kind, this.roles);
    this.general = this.roles.filter(({ path }) => path === '');
  }

  /** Returns the API path of the method, or of something below it, with the namespace. */
  pathOf(below = ''): string {
    return `${this.scope.prefix}auth/${this.auth.path}${below && `/${below}`}`;
  }

  /**
   * Returns the role of the alias's last login, and the roles whose conditions the alias is known to meet. Other roles depend on claims
   * that only the identity provider has.
   *
   * @param groups Names of its groups at the identity provider. Only those with an external group in Vault are known.
   */
  rolesFor(alias: LiveAlias, groups: readonly string[]): readonly Role[] {
    return this.orAny(this.knownRolesFor(alias, groups));
  }

  private knownRolesFor(alias: LiveAlias, groups: readonly string[]): readonly Role[] {
    const { kind } = this;
    if (kind.alias === 'user') return this.named(alias.name);
    if (hasDirectory(this.auth)) {
      const [user = this.general[0]] = this.named(alias.name).filter(isUser);
      const ofGroups = groups.flatMap((name) => this.groupsNamed(name));
      return user ? [{ ...user, ...fromParts([user, ...ofGroups].flatMap(({ parts = [] }) => parts)) }] : [];
    }
    const { role, role_name: roleName, cert_name: certificate } = alias.metadata;
    const last = this.named(role ?? roleName ?? certificate ?? '');
    if (kind.alias === 'role' && roleName) return last;
    // A role with another `user_claim` would create a different alias for the same person, so it is skipped.
    const candidates = this.roles.length === 1 ? this.roles : [...new Set([...last, ...this.candidates(alias)])];
    const found = candidates
      .filter(({ data }) => last.every((one) => one.data['user_claim'] === data['user_claim']))
      .filter((one) => accepts(kind, one.data, alias) ?? (last.includes(one) || this.roles.length === 1));
    const isSettled = (one: Role) => accepts(kind, one.data, alias) !== undefined;
    return found.length > 0 || (kind.alias === 'service account' ? candidates : this.roles).every(isSettled)
      ? found
      : [anyRole];
  }

  /** The roles whose logins can be members of the external group with this alias. */
  rolesInto(group: string): readonly Role[] {
    if (hasDirectory(this.auth)) {
      const own = this.groupsNamed(group);
      return this.orAny(own.length > 0 ? own : this.general);
    }
    const reportsGroups = ({ data }: Role) =>
      data['groups_claim'] || data['groups_attribute'] || data['add_group_aliases'] || this.kind.reportsGroups;
    return this.orAny(this.roles.filter(reportsGroups));
  }

  /** Returns the alias fields that follow from a role's settings. A role for several service accounts has one item for each. */
  fieldsOf(role: Role): readonly AliasFields[] {
    const { name, data } = role;
    const custom = Object.entries((hasDirectory(this.auth) ? this.auth.config : data)?.['alias_metadata'] ?? {});
    const common: AliasFields = {
      ...Object.fromEntries(custom.map(([key, value]) => [`custom_metadata.${key}`, String(value)])),
      ...(isUser(role) && { name }),
      ...(this.kind.alias === 'role' && name && { 'metadata.role_name': name }),
      ...(this.kind.alias === 'claim' && name && { 'metadata.role': name }),
      ...(data['user_claim'] === 'sub' && data['bound_subject'] ? { name: String(data['bound_subject']) } : {}),
    };
    if (this.kind.alias !== 'service account' || role === anyRole) return [common];
    const each = (field: string, hasOthers = false): readonly AliasFields[] => [
      ...listIn(data[`bound_${field}s`]).map((value) => (value.includes('*') ? {} : { [`metadata.${field}`]: value })),
      ...(hasOthers ? [{}] : []),
    ];
    return each('service_account_namespace', Boolean(data['bound_service_account_namespace_selector'])).flatMap(
      (namespace) => each('service_account_name').map((account) => ({ ...common, ...namespace, ...account })),
    );
  }

  /** Whether every login with this role gets this alias, and so the same entity. */
  isOnlyAlias(role: Role, { name, metadata }: LiveAlias): boolean {
    if (this.kind.alias === 'role') return metadata['role_name'] !== undefined;
    return this.fieldsOf(role)[0]?.['name']?.toLowerCase() === name.toLowerCase();
  }

  private orAny(found: readonly Role[]): readonly Role[] {
    return found.length === 0 && this.isPartlyRead ? [anyRole] : found;
  }

  private named(name: string): readonly Role[] {
    return this.byName.get(keyAt(this.auth, name)) ?? [];
  }

  private groupsNamed(name: string): readonly Role[] {
    return this.named(name).filter((role) => role.path !== '' && !isUser(role));
  }
}

/** Placeholder for an entity's role when Vault's stored data does not show which role it uses. */
const anyRole: Role = {
  path: '',
  name: '',
  data: {},
  bound: ['gets the policies of its role too, which is only known at the login'],
  policies: ['default'],
  groups: [],
};

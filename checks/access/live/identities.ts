import { groupBy } from '../../../constructs/vault/acl/group-by';
import type { LiveEntity, LiveGroup } from './contents';
import type { AliasFields, Method } from './method';
import type { Scope } from './policies';

/** A group, with the prefix of its namespace. */
export interface Group extends LiveGroup {
  readonly prefix: string;
}

/** The identity groups of all namespaces. */
export class Groups {
  readonly all: readonly Group[];
  private readonly byMember: ReadonlyMap<string, readonly { readonly group: Group }[]>;
  private readonly byAlias: ReadonlyMap<string, readonly Group[]>;

  constructor(scopes: readonly Scope[]) {
    this.all = scopes.flatMap(({ prefix, contents }) => contents.groups.map((group) => ({ ...group, prefix })));
    const members = this.all.flatMap((group) => [...group.entityIds, ...group.groupIds].map((id) => ({ id, group })));
    this.byMember = groupBy(members, ({ id }) => id);
    this.byAlias = groupBy(this.all, ({ alias }) => `${alias?.accessor} ${alias?.name.toLowerCase()}`);
  }

  /** The groups that have this entity or group as a direct member. */
  containing(id: string): readonly Group[] {
    return (this.byMember.get(id) ?? []).map(({ group }) => group);
  }

  /** The external groups whose alias is this group of an identity provider. */
  withAlias(accessor: string, name: string): readonly Group[] {
    return this.byAlias.get(`${accessor} ${name.toLowerCase()}`) ?? [];
  }

  /** These groups, followed by all groups that contain them, directly or through nesting. */
  withParents(groups: readonly Group[]): readonly Group[] {
    const all = new Set(groups);
    for (const { id } of all) for (const parent of this.containing(id)) all.add(parent);
    return [...all];
  }
}

/** The identity of a token, as far as it is known before the login. It provides the values of policy templates. */
export interface Who {
  readonly method: Method;
  /** The token's entity. `new`: the first login creates it. `any`: the token inherits the entity of its creator. `none`: it has no entity. */
  readonly entity: LiveEntity | 'new' | 'any' | 'none';
  readonly groups: readonly Group[];
  /** Fields of the entity alias that follow from the role's settings. */
  readonly alias: AliasFields;
}

/** Returns the value of a template such as `identity.entity.name`. It is empty if Vault has none, and undefined if it is only known at the login. */
export function valueFor(directive: string, who: Who): string | undefined {
  const { entity, groups } = who;
  if (entity === 'any') return undefined;
  if (entity === 'none') return '';
  const [, by, key, ofGroup] = /^identity\.groups\.(id|name)s\.([^.]+)\.(.+)$/s.exec(directive) ?? [];
  if (ofGroup) {
    const group = groups.find((one) => one[by as 'id' | 'name'] === key);
    return fieldOf(group, ofGroup);
  }
  const [, accessor, ofAlias] = /^identity\.entity\.aliases\.([^.]+)\.(.+)$/s.exec(directive) ?? [];
  if (accessor && ofAlias) return aliasValue(accessor, ofAlias, who);
  const [, field = ''] = /^identity\.entity\.(.+)$/s.exec(directive) ?? [];
  if (entity !== 'new') return fieldOf(entity, field);
  return field === 'id' || field === 'name' ? undefined : '';
}

function aliasValue(accessor: string, field: string, { entity, method: { auth, kind }, alias: given }: Who) {
  const stored = typeof entity === 'string' ? undefined : entity.aliases.find((one) => one.accessor === accessor);
  if (accessor !== auth.accessor) return fieldOf(stored, field);
  if (stored && (field === 'id' || field === 'name')) return stored[field];
  if (Object.hasOwn(given, field)) return given[field];
  const isSetByLogin = field.startsWith('metadata.') && kind.alias !== 'user' && kind.alias !== 'choice of the caller';
  const hasLoggedIn = Object.keys(stored?.metadata ?? {}).length > 0;
  return field === 'id' || field === 'name' || (isSetByLogin && !hasLoggedIn) ? undefined : fieldOf(stored, field);
}

type Metadata = Readonly<Record<string, string>>;

function fieldOf(
  object: (Pick<LiveEntity, 'id' | 'name' | 'metadata'> & { readonly customMetadata?: Metadata }) | undefined,
  field: string,
): string {
  if (field === 'id' || field === 'name') return object?.[field] ?? '';
  const [, custom, key] = /^(custom_)?metadata\.(.+)$/s.exec(field) ?? [];
  const metadata = (custom ? object?.customMetadata : object?.metadata) ?? {};
  return key !== undefined && Object.hasOwn(metadata, key) ? metadata[key]! : '';
}

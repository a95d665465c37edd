import { policyNames } from '../../comparison/fields';
import type { Login, PolicyOrigin } from '../logins';
import type { Group, Groups } from './identities';
import type { Method } from './method';

/** Finds the policies that the members of a group get from it, and from the groups that contain it. */
export class GroupOrigins {
  private readonly known = new Map<Group, readonly { readonly prefix: string; readonly origin: PolicyOrigin }[]>();

  /** @param methods The auth methods of all namespaces, by accessor. */
  constructor(
    private readonly groups: Groups,
    private readonly methods: ReadonlyMap<string, Method>,
  ) {}

  /** @param namespace Prefix of the member's token. Only groups in that namespace, or below it, add their policies. */
  of(group: Group, namespace: string): readonly PolicyOrigin[] {
    if (!this.known.has(group)) this.known.set(group, this.find(group));
    return this.known.get(group)!.flatMap(({ prefix, origin }) => (prefix.startsWith(namespace) ? origin : []));
  }

  private find(group: Group) {
    const method = this.methods.get(group.alias?.accessor ?? '');
    const alias = method && { name: group.alias!.name, at: method.pathOf() };
    const all = this.groups.withParents([group]);
    const parents = all.slice(1).map((one) => ({ one, above: this.groups.withParents([one]).slice(1) }));
    return all.flatMap((holder) => {
      const nesting = parents.filter(({ above }) => above.includes(holder)).map(({ one }) => fullName(one));
      const membership = { memberOf: fullName(group), through: nesting, ...(alias && { alias }) };
      return policyNames(holder.policies).map((name) => ({
        prefix: holder.prefix,
        origin: { policy: holder.prefix + name, kind: 'group' as const, name: fullName(holder), ...membership },
      }));
    });
  }
}

function fullName({ prefix, name }: Group): string {
  return prefix + name;
}

/**
 * Returns a line for each way in which the logins of a principal get one of the policies. All of these ways must be removed to take
 * the policy away. A login that gets the policies only from its own role needs no line.
 */
export function originLines(logins: readonly Login[], policies: readonly string[]): readonly string[] {
  const places = new Map<string, Set<string>>();
  for (const { at, origins = [] } of logins) {
    const deciding = origins.filter(({ policy }) => policies.includes(policy));
    if (deciding.every(({ kind, name }) => kind === 'auth' && name === at)) continue;
    for (const line of deciding.map(lineOf)) places.set(line, (places.get(line) ?? new Set<string>()).add(at));
  }
  const count = new Set(logins.map(({ at }) => at)).size;
  return [...places].map(([line, some]) => (some.size < count ? `${line}, at ${[...some].join(' and ')}` : line));
}

function lineOf(origin: PolicyOrigin): string {
  const start = `gets ${origin.policy} from`;
  if (origin.kind !== 'group') return `${start} ${origin.kind === 'entity' ? 'the entity itself' : origin.name}`;
  const { name, memberOf, through, alias } = origin;
  const direct = alias ? `external group "${memberOf}" ("${alias.name}" at ${alias.at})` : `group "${memberOf}"`;
  if (name === memberOf) return `${start} ${direct}`;
  const nesting = through.length > 0 ? ` through ${through.map((one) => `"${one}"`).join(' and ')}` : '';
  return `${start} group "${name}", which contains its ${direct}${nesting}`;
}

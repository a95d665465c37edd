import { References } from '../../synth/references';
import type { SynthesizedElement, SynthesizedStack } from '../../synth/synthesized-stack';
import { policiesIn } from './method-logins';

/** Identity groups that share a member, and the policies that they add to its token. */
export interface Membership {
  /** Names of the groups that have policies, joined by ` + `. */
  readonly group: string;
  readonly policies: readonly string[];
  /** @default - the stacks define none */
  readonly member?: Member;
}

/** Every login by a role, or the logins at `auth/<method>` that have the alias `name`. */
type Member = { readonly role: SynthesizedElement } | { readonly method: string; readonly name: string };

/** A group, or an entity. */
interface Node {
  readonly kind: 'group' | 'entity';
  readonly name: string;
  readonly policies: Set<string>;
  /** Groups that have this node as a member. */
  readonly parents: Set<Node>;
  readonly members: Member[];
}

/** All memberships in identity groups that the stacks of an environment define. */
export function membershipsOf(stacks: readonly SynthesizedStack[]): readonly Membership[] {
  const nodes = nodesOf(stacks);
  const memberships = nodes.flatMap((node) => node.members.map((member) => ({ ...withParents(node), member })));
  const entered = new Set(nodes.filter(({ members }) => members.length > 0).flatMap(aboveOf));
  const empty = nodes.filter((node) => !entered.has(node));
  const lowest = empty.filter((node) => !empty.some(({ parents }) => parents.has(node)));
  return [...memberships, ...lowest.map(withParents)].filter(({ policies }) => policies.length > 0);
}

/** A member of a group has the policies of all groups above it too. Its name is that of the nearest groups with policies. */
function withParents(node: Node): Membership {
  const nearest = ({ name, policies, parents }: Node): readonly string[] =>
    policies.size > 0 ? [name] : [...parents].flatMap(nearest);
  return {
    group: [...new Set(nearest(node))].join(' + '),
    policies: [...new Set(aboveOf(node).flatMap(({ policies }) => [...policies]))],
  };
}

/** The node, and all groups that contain it. */
function aboveOf(node: Node): readonly Node[] {
  const all = new Set([node]);
  for (const one of all) for (const parent of one.parents) all.add(parent);
  return [...all];
}

/** The groups and entities that the stacks define or refer to. */
export function nodesOf(stacks: readonly SynthesizedStack[]): readonly Node[] {
  const nodes = new Map<string, Node>();
  for (const stack of stacks) {
    const references = new References(stack);
    /** @param id Attribute of the group or entity, or its name. */
    const nodeOf = (kind: Node['kind'], id: unknown): Node => {
      const config = references.element(id)?.config;
      const name = references.text(config?.['name'] ?? config?.[`${kind}_name`] ?? id);
      const node = nodes.get(`${kind} ${name}`) ?? { kind, name, policies: new Set(), parents: new Set(), members: [] };
      nodes.set(`${kind} ${name}`, node);
      return node;
    };
    for (const kind of ['group', 'entity'] as const) {
      for (const { config } of stack.resources(`vault_identity_${kind}`)) {
        const node = nodeOf(kind, config['name']);
        for (const policy of policiesIn(config, references)) node.policies.add(policy);
        for (const memberKind of ['group', 'entity'] as const) {
          for (const id of [config[`member_${memberKind}_ids`] ?? []].flat()) nodeOf(memberKind, id).parents.add(node);
        }
      }
      for (const { config } of stack.resources(`vault_identity_${kind}_policies`)) {
        const { policies } = nodeOf(kind, config[`${kind}_id`]);
        for (const policy of policiesIn(config, references)) policies.add(policy);
      }
      for (const { config } of stack.resources(`vault_identity_${kind}_alias`)) {
        nodeOf(kind, config['canonical_id']).members.push(memberOf(config, references));
      }
    }
  }
  return [...nodes.values()];
}

/** The name of an alias is either reported by the auth method, or an attribute of a role that gives all its logins the same alias. */
function memberOf({ name, mount_accessor: accessor }: SynthesizedElement['config'], references: References): Member {
  const role = references.element(name);
  if (role) return { role };
  return { method: references.text(references.element(accessor)?.config['path'] ?? accessor), name: String(name) };
}

import { UserError } from '../../constructs/user-error';
import { Acl, type Policy } from '../../constructs/vault/acl/acl';
import { groupBy } from '../../constructs/vault/acl/group-by';
import { defaultRules } from '../../constructs/vault/acl/internal/default-policy';
import { parse } from '../../constructs/vault/acl/parse';
import { References } from '../../synth/references';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { type Login, loginsOf } from './logins';

/** A set of policies that a token can have. */
export interface AccessPrincipal {
  /** Names of the policies, or of the groups that add them. */
  readonly name: string;
  /** Sorted, without `default`. */
  readonly policies: readonly string[];
  /** Whether the policy `default` is in the set too. */
  readonly defaultPolicy: boolean;
  /** Logins that give these policies. Empty for a policy that no login attaches. */
  readonly logins: readonly Login[];
  /** Decides requests with all these policies. */
  readonly acl: Acl;
}

type Kind = Pick<Login, 'group' | 'policies' | 'defaultPolicy'>;

/**
 * All principals of an environment, by name. `default` stands for tokens that have no other policy. A person who is in several unrelated
 * groups has the access of all of them; such combinations are not listed.
 *
 * @param stacks All stacks of the environment.
 * @throws UserError if a login attaches a policy that no stack defines.
 */
export function principalsOf(
  stacks: readonly SynthesizedStack[],
  policies: ReadonlyMap<string, Policy> = policiesOf(stacks),
): readonly AccessPrincipal[] {
  const logins = loginsOf(stacks);
  const attached = new Set(['default', ...logins.flatMap((login) => login.policies)]);
  const others = [...policies.keys()].filter((name) => !attached.has(name)).map((name) => [name]);
  const kinds: readonly Kind[] = [
    ...[[], ...others].map((names) => ({ policies: names, defaultPolicy: true })),
    ...logins,
  ];
  const byName = new Map(kinds.map((kind) => [longName(kind), { ...kind, logins: [] as Login[] }]));
  for (const login of logins) byName.get(longName(login))!.logins.push(login);
  const byShortName = groupBy(byName.values(), shortName);
  return [...byName]
    .map(([name, kind]) => ({
      name: byShortName.get(shortName(kind))!.length > 1 ? name : shortName(kind),
      policies: kind.policies,
      defaultPolicy: kind.defaultPolicy,
      logins: kind.logins,
      acl: aclOf(kind, policies),
    }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Every policy of the environment by name, with the `default` that Vault creates. */
export function policiesOf(stacks: readonly SynthesizedStack[]): ReadonlyMap<string, Policy> {
  const written = stacks.flatMap((stack) => {
    const references = new References(stack);
    return stack.resources('vault_policy').map(({ config }) => {
      const name = references.text(config['name']).toLowerCase();
      return { name, rules: parse(references.withoutAccessors(String(config['policy']))).rules };
    });
  });
  return new Map([{ name: 'default', rules: defaultRules }, ...written].map((policy) => [policy.name, policy]));
}

/** Independent of the policies of a group, so that a group keeps its name when they change. */
function shortName({ group, policies }: Kind): string {
  return group === undefined ? policies.join(' + ') || 'default' : `group ${group}`;
}

function longName(kind: Kind): string {
  const policies = kind.group === undefined ? '' : ` (${kind.policies.join(' + ')})`;
  return `${shortName(kind)}${policies}${kind.defaultPolicy ? '' : ' without default'}`;
}

function aclOf(
  { policies, defaultPolicy, logins: [login] }: Kind & { logins: readonly Login[] },
  all: ReadonlyMap<string, Policy>,
): Acl {
  return new Acl(
    [...policies, ...(defaultPolicy ? ['default'] : [])].map((name) => {
      const policy = all.get(name);
      if (policy) return policy;
      throw new UserError(
        `${login?.at}: no stack defines the policy '${name}'. Define it, or remove it from this role.`,
      );
    }),
  );
}

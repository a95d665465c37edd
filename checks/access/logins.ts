import { authKind, vaultResources } from '../../constructs/vault/internal/kinds/lookup';
import { References } from '../../synth/references';
import type { SynthesizedElement, SynthesizedStack } from '../../synth/synthesized-stack';
import { type Block, isBlock } from '../../synth/terraform-json';
import { type Membership, membershipsOf } from './groups';
import { type MethodLogin, methodLoginsOf, policiesIn } from './method-logins';
import { mountFor } from './mounts';

/** A way to get a token: a role of an auth method, or what takes its place, such as a GitHub team or the method itself. */
export interface Login {
  /** Path of the role, for example `auth/kubernetes/role/kgc-sidecar`. */
  readonly at: string;
  /** Type of the auth method, for example `kubernetes`. Single sign-on is `oidc`. Members of a group without a login have `identity`. */
  readonly method: string;
  /** Conditions for a login, for example `audience vault`. */
  readonly bound: readonly string[];
  /** Policies of the token, sorted, without `default`. */
  readonly policies: readonly string[];
  /** Whether the token has the policy `default` too. */
  readonly defaultPolicy: boolean;
  /** Identity groups that add policies to the token. @default - none */
  readonly group?: string;
  /** The entity that logs in. Only in the report of a running Vault. @default - anyone who meets the conditions */
  readonly entity?: string;
  /** Where each policy of the token is attached. Only in the answer of `access --live --path`. @default - not recorded */
  readonly origins?: readonly PolicyOrigin[];
}

/** One way in which a token gets a policy. */
export type PolicyOrigin = {
  readonly policy: string;
  /** The entity or identity group that has the policy. For `auth`, the path of a role, user, group or auth method. */
  readonly name: string;
} & (
  | { readonly kind: 'auth' | 'entity' }
  | {
      readonly kind: 'group';
      /** The group of which the entity is a direct member. It is `name` itself, or is nested in it. */
      readonly memberOf: string;
      /** The groups between `memberOf` and `name`. */
      readonly through: readonly string[];
      /** If `memberOf` is external: its name at the identity provider, and the path of the auth method. @default - none */
      readonly alias?: { readonly name: string; readonly at: string };
    }
);

/** Every login that the stacks of an environment define. A role whose users can be in several groups is one login for each. */
export function loginsOf(stacks: readonly SynthesizedStack[]): readonly Login[] {
  const ofMethods = stacks.flatMap((stack) => {
    const references = new References(stack);
    return methodLoginsOf(stack, references).map((one) => loginAtMethod(one, references));
  });
  // Teams, groups and users have the policies of their auth method too.
  const withMethod = (login: Login): Login => {
    const above = ofMethods.filter(({ at }) => login.at.startsWith(`${at}/`));
    return { ...login, policies: sorted([login, ...above].flatMap(({ policies }) => policies)) };
  };
  const roles = new Map(
    stacks
      .flatMap((stack) => roleLoginsOf(stack, new References(stack)))
      .map(([element, login]) => [element, withMethod(login)]),
  );
  const memberships = membershipsOf(stacks);
  const logins = memberships.flatMap((membership) => loginsInto(membership, roles));
  // Every login by such a role has the policies of the group.
  for (const { member } of memberships) if (member && 'role' in member) roles.delete(member.role);
  return [...roles.values(), ...ofMethods.map(withMethod), ...logins].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
}

/** Each role, user and group of an auth method that a stack defines, with its own policies. */
export function roleLoginsOf(
  stack: SynthesizedStack,
  references: References,
): readonly (readonly [SynthesizedElement, Login])[] {
  const elements = stack.allResources().filter(({ type }) => vaultResources.get(type)?.isLogin);
  return elements.map((element) => [element, loginBy(element, references)]);
}

function loginAtMethod({ at, method, config, accounts }: MethodLogin, references: References): Login {
  const policies = policiesIn(config, references);
  return {
    at,
    method,
    bound: [...accounts, ...conditionsIn(config, (value) => references.text(value))],
    policies: sorted(policies.filter((policy) => policy !== 'default')),
    defaultPolicy: config['token_no_default_policy'] !== true || policies.includes('default'),
  };
}

function loginBy(element: SynthesizedElement, references: References): Login {
  const { type, config } = element;
  const { path: folder, name = '' } = vaultResources.get(type)!;
  const mount = mountFor(element, references)!;
  const policies = policiesIn(config, references);
  // The teams and users of GitHub have this setting on their auth method.
  const noDefault =
    config['token_no_default_policy'] ?? references.element(config['backend'])?.config['token_no_default_policy'];
  return {
    at: `${mount.path}/${folder}/${references.text(config[name])}`,
    method: authKind(mount.type).loginType?.(config) ?? mount.type,
    bound: conditionsIn(config, (value) => references.text(value)),
    policies: sorted(policies.filter((policy) => policy !== 'default')),
    defaultPolicy: noDefault !== true || policies.includes('default'),
  };
}

export function conditionsIn(config: Block, text: (value: unknown) => string): readonly string[] {
  return Object.entries(config)
    .filter(([name]) => /^(bound_|audience$|secret_id_bound_cidrs$|token_bound_cidrs$|role_type$)/.test(name))
    .flatMap(([name, value]) => {
      const label = name.replace('bound_', '').replaceAll('_', ' ');
      if (!isBlock(value)) return `${label} ${[value ?? []].flat().map(text).join(' or ')}`;
      return Object.entries(value).map(([claim, wanted]) => `${label} ${claim} = ${text(wanted)}`);
    })
    .sort();
}

function loginsInto(
  { group, policies, member }: Membership,
  roles: ReadonlyMap<SynthesizedElement, Login>,
): readonly Login[] {
  if (!member) {
    const common = { at: 'identity', method: 'identity', defaultPolicy: true };
    return [{ ...common, bound: [`member of ${group}`], policies: sorted(policies), group }];
  }
  const byRole = 'role' in member;
  return [...roles]
    .filter(([element, { at }]) => (byRole ? element === member.role : at.startsWith(`auth/${member.method}/`)))
    .map(([, login]) => ({
      ...login,
      group,
      bound: [...login.bound, ...(byRole ? [] : [`alias ${member.name}`])],
      policies: sorted([...login.policies, ...policies]),
    }));
}

function keyOf({ at, group = '' }: Login): string {
  return `${at} ${group}`;
}

function sorted(names: Iterable<string>): readonly string[] {
  return [...new Set(names)].sort();
}

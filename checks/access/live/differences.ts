import { Acl, type Policy } from '../../../constructs/vault/acl/acl';
import { authKind } from '../../../constructs/vault/internal/kinds/lookup';
import { References } from '../../../synth/references';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { type Block, isBlock } from '../../../synth/terraform-json';
import { createdMount } from '../../owners/mounts';
import { nodesOf } from '../groups';
import { roleLoginsOf } from '../logins';
import { methodLoginsOf, policiesIn } from '../method-logins';
import { mountsOf } from '../mounts';
import { policiesOf as programPolicies } from '../principals';
import { limitsOf } from '../report';
import type { Data, VaultContents } from './contents';
import { isCeiling, listIn, type ParsedPolicies, policyNames } from './policies';
import { policiesOf } from './roles';

/** The settings to compare, by object name and setting name. An empty value means that it is not set. Undefined means that it is unknown. */
type Objects = ReadonlyMap<string, Readonly<Record<string, string | undefined>>>;

/** Compares the policies, mounts, roles and groups of a Vault with the stacks of an environment. Objects that could not be read are skipped. */
export function differences(
  contents: VaultContents,
  policies: ParsedPolicies,
  stacks: readonly SynthesizedStack[],
): readonly string[] {
  const refused = [...contents.unreadable, ...policies.unreadable].map(({ path }) => path);
  const isRefused = (path: string) =>
    refused.some((one) => one === path || (one.endsWith('/') && path.startsWith(one)));
  const anyRefused = (start: string) => refused.some((one) => one.startsWith(start));
  const inVault = [...policies.byName.values()].filter((policy) => policy.namespace === '' && !isCeiling(policy));
  // Policies of the program have the placeholder `<mount path>` for an accessor, so Vault's accessors get the same form.
  const withPaths = (path: string) =>
    contents.auths.reduce((text, auth) => text.replaceAll(auth.accessor, `<${auth.path.replaceAll('/', ':')}>`), path);
  return [
    ...between(policyFacts(inVault, withPaths), policyFacts([...programPolicies(stacks).values()], String), (name) =>
      isRefused(`sys/policies/acl/${name.slice('policy '.length)}`),
    ),
    ...between(...mountFacts(contents, stacks), (name) =>
      isRefused(name.includes(' auth/') ? 'sys/auth' : 'sys/mounts'),
    ),
    ...between(...roleFacts(contents, stacks), (path) => isRefused('sys/auth') || isRefused(path)),
    ...between(...identityFacts(contents, stacks), () => anyRefused('identity/')),
  ];
}

function between(vault: Objects, program: Objects, isUnknown: (name: string) => boolean): readonly string[] {
  const names = [...new Set([...vault.keys(), ...program.keys()])].filter((name) => !isUnknown(name)).sort();
  return names.flatMap((name) => {
    const [found, wanted] = [vault.get(name), program.get(name)];
    if (!found || !wanted) return `${name}: only in ${found ? 'Vault' : 'the program'}`;
    return Object.keys({ ...found, ...wanted })
      .filter((fact) => !(fact in wanted && wanted[fact] === undefined) && (found[fact] || '') !== (wanted[fact] || ''))
      .map((fact) => `${name}: ${fact}: ${found[fact] || 'none'} in Vault, ${wanted[fact] || 'none'} in the program`);
  });
}

function policyFacts(policies: readonly Policy[], pathOf: (path: string) => string): Objects {
  const factsOf = (policy: Policy) =>
    new Acl([policy]).rules.map(({ rule }) => [
      `"${pathOf(rule.path)}"`,
      [...rule.capabilities, ...limitsOf(rule)].join(' ') || 'no capability',
    ]);
  return new Map(policies.map((policy) => [`policy ${policy.name}`, Object.fromEntries(factsOf(policy))]));
}

function mountFacts(contents: VaultContents, stacks: readonly SynthesizedStack[]): readonly [Objects, Objects] {
  const kind = (type: string | undefined) => type?.replace(/^kv-v\d$/, 'kv').replace('oidc', 'jwt');
  const types = new Map(mountsOf(stacks).map(({ path, type }) => [path, type]));
  const created = stacks.flatMap((stack) => stack.allResources().flatMap((one) => createdMount(stack, one) ?? []));
  const found = [...contents.mounts, ...contents.auths.map(({ path, type }) => ({ path: `auth/${path}`, type }))];
  const own = found.filter(({ type }) => !/^(system|identity|cubbyhole|token|agent_registry)$/.test(type));
  return [
    new Map(own.map(({ path, type }) => [`mount ${path}`, { type: kind(type) }])),
    new Map(created.map((path) => [`mount ${path}`, { type: kind(types.get(path)) }])),
  ];
}

/** Fields of a role that decide who can log in, and for how long. Fields that end in `_type` are skipped, because Vault fills in defaults. */
const compared = /^(bound_(?!.*_type$)|audience$|\w+_bound_cidrs$|token_(ttl|max_ttl|period|no_default_policy)$)/;

function roleFacts({ auths }: VaultContents, stacks: readonly SynthesizedStack[]): readonly [Objects, Objects] {
  const factsOf = (data: Data, policies: readonly string[], text: (value: unknown) => string) => {
    const fields = Object.entries(data).filter(([name]) => compared.test(name));
    // The provider uses plural names for some fields of the API, such as `bound_iam_principal_arns`.
    const facts = fields.map(([name, value]) => [
      name.replace(/(?<=^bound_.*(arn|_id|region))s$/, ''),
      textOf(value, text),
    ]);
    return { policies: textOf(policies, text), ...Object.fromEntries(facts) };
  };
  const found = auths.flatMap(({ path, roles }) =>
    roles.map(
      ({ folder, name, data }) => [`auth/${path}/${folder}/${name}`, factsOf(data, policiesOf(data), String)] as const,
    ),
  );
  const wanted = stacks.flatMap((stack) => {
    const references = new References(stack);
    const roles: readonly { readonly at: string; readonly method: string; readonly config: Block }[] = [
      ...roleLoginsOf(stack, references).map(([{ config }, login]) => ({ ...login, config })),
      ...methodLoginsOf(stack, references).filter(({ at, method }) =>
        authKind(method).roleFolders.some((folder) => at.replace(/[^/]+$/, '').endsWith(`/${folder}/`)),
      ),
    ];
    return roles.map(({ at, config }) => {
      const facts = factsOf(config, policiesIn(config, references), (value) => references.inText(String(value)));
      return [at.replace(/[^/]+$/, (name) => name.toLowerCase()), facts] as const;
    });
  });
  return [new Map(found), new Map(wanted)];
}

/** Formats a value as a sorted list, without the `/32` that Vault drops from a range. Undefined if only Terraform can resolve the value. */
function textOf(value: unknown, text: (value: unknown) => string): string | undefined {
  const list = (one: unknown) => [...new Set([one || []].flat().flatMap((item) => listIn(text(item))))].sort();
  const items = isBlock(value)
    ? Object.entries(value).map(([key, one]) => `${key} = ${list(one).join(' or ')}`)
    : list(value);
  const joined = items
    .map((item) => item.replace(/(?<=\.\d+)\/32$/, ''))
    .sort()
    .join(', ');
  return joined.includes('${') ? undefined : joined;
}

function identityFacts(contents: VaultContents, stacks: readonly SynthesizedStack[]): readonly [Objects, Objects] {
  const nodes = nodesOf(stacks);
  const names = new Map([...contents.entities, ...contents.groups].map(({ id, name }) => [id, name]));
  const text = (all: Iterable<string>) => textOf([...all], String);
  const declared = new Set(nodes.map(({ kind, name }) => `${kind} ${name}`));
  const groups = contents.groups.map(({ name, policies, external, alias, entityIds, groupIds }) => {
    // The identity provider defines the members of an external group, so they are not compared.
    const members = external ? [] : [...entityIds, ...groupIds].map((id) => names.get(id) ?? id);
    return [
      `group ${name}`,
      { policies: text(policyNames(policies)), members: text(members), alias: alias?.name },
    ] as const;
  });
  // Vault creates an entity at each first login. Those are skipped, unless they have policies or the program declares them.
  const entities = contents.entities
    .filter(({ name, policies }) => policies.length > 0 || declared.has(`entity ${name}`))
    .map(({ name, policies }) => [`entity ${name}`, { policies: text(policyNames(policies)) }] as const);
  const wanted = nodes.map((node) => {
    const members = text(nodes.filter(({ parents }) => parents.has(node)).map(({ name }) => name));
    const alias = text(node.members.flatMap((member) => ('name' in member ? member.name : [])));
    const facts = { policies: text(node.policies), ...(node.kind === 'group' && { members, alias }) };
    return [`${node.kind} ${node.name}`, facts] as const;
  });
  return [new Map<string, Record<string, string | undefined>>([...groups, ...entities]), new Map(wanted)];
}

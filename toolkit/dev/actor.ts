import { loginsOf, roleLoginsOf } from '../../checks/access/logins';
import { suggestion } from '../../constructs/suggestion';
import { UserError } from '../../constructs/user-error';
import { References } from '../../synth/references';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { texts } from '../../synth/terraform-json';
import { encodedPath, type VaultClient } from '../clients/vault';
import { mountOf } from './local/mounts';
import { recordServiceAccount, type ServiceAccount } from './service-account';

/** A principal or a persona, as its login would make it. */
export interface Actor {
  readonly name: string;
  /** With `default`, if the login gives it. */
  readonly policies: readonly string[];
  /** Whether it is a member of the identity group of its name. */
  readonly isPersona: boolean;
  /** What templates in policies can name, by the path of the auth method. */
  readonly aliases: ReadonlyMap<string, Alias>;
}

interface Alias {
  readonly name: string;
  readonly account?: ServiceAccount;
}

export function policyNames(stacks: readonly SynthesizedStack[]): readonly string[] {
  return stacks
    .flatMap((stack) => stack.resources('vault_policy'))
    .map(({ config }) => String(config['name']).toLowerCase());
}

/** @throws UserError with a suggestion, if the stacks have no such principal or persona. */
export function actorNamed(stacks: readonly SynthesizedStack[], name: string): Actor {
  const logins = loginsOf(stacks);
  const names = [...new Set([...policyNames(stacks), ...logins.flatMap(({ group }) => group ?? [])])].sort();
  if (!names.includes(name))
    throw new UserError(`--as: there is no principal or persona '${name}'. ${suggestion(name, names)}`);
  const ofPersona = logins.filter(({ group }) => group === name);
  const isPersona = ofPersona.length > 0;
  // A role of another name that has more policies belongs to someone else.
  const own = isPersona
    ? ofPersona
    : logins.filter(
        ({ at, policies }) => policies.includes(name) && (policies.length === 1 || at.endsWith(`/${name}`)),
      );
  const { policies = [name], defaultPolicy = true } = own.find(({ method }) => method === 'kubernetes') ?? own[0] ?? {};
  const aliases = stacks.flatMap((stack) =>
    roleLoginsOf(stack, new References(stack))
      .filter(([, { at, method }]) => method !== 'token' && own.some((login) => login.at === at))
      .map(([role]) => [mountOf(stack, role)!.path, aliasOf(name, role.config)] as const),
  );
  return { name, policies: [...policies, ...(defaultPolicy ? ['default'] : [])], isPersona, aliases: new Map(aliases) };
}

function aliasOf(name: string, config: Readonly<Record<string, unknown>>): Alias {
  const [account] = texts(config['bound_service_account_names']);
  const [namespace] = texts(config['bound_service_account_namespaces']);
  if (!account || !namespace) return { name };
  return {
    name: config['alias_name_source'] === 'serviceaccount_name' ? `${namespace}/${account}` : name,
    account: { namespace, name: account },
  };
}

/** Creates an entity for an actor, and returns a token of that entity. */
export async function tokenOf(root: VaultClient, { name, policies, isPersona, aliases }: Actor): Promise<string> {
  const post = (path: string, body: object) => root.expect('POST', encodedPath(path), { body });
  const own = 'strongroom-dev';
  const { id } = (await post('identity/entity', { name: own })).data;
  const methods = (await root.expect('GET', 'sys/auth')).data;
  for (const [path, alias] of new Map(aliases).set('auth/token', { name: own })) {
    const accessor = methods[`${path.slice('auth/'.length)}/`]?.accessor;
    if (!accessor) continue;
    await post('identity/entity-alias', { name: alias.name, canonical_id: id, mount_accessor: accessor });
    if (alias.account) await recordServiceAccount(root, path, alias.name, alias.account);
  }
  const groupPath = `identity/group/name/${name}`;
  const group = isPersona ? (await root.call('GET', encodedPath(groupPath))).body.data : undefined;
  if (group?.type === 'internal')
    await post(groupPath, { member_entity_ids: [...(group.member_entity_ids ?? []), id] });
  await post(`auth/token/roles/${own}`, { allowed_entity_aliases: [own], orphan: true });
  const request = { policies, no_default_policy: !policies.includes('default'), entity_alias: own, display_name: name };
  return (await post(`auth/token/create/${own}`, request)).auth.client_token;
}

// Decides which objects of a Vault belong to the chosen mounts, and declares them.

import type { Data, LiveAuth, LivePolicy, VaultContents } from '../../../checks/access/live/contents';
import { UserError } from '../../../constructs/user-error';
import { engineKind } from '../../../constructs/vault/internal/kinds/lookup';
import { Adoption } from './adoption';
import { AuthMethods } from './auth-methods';
import { declareKv } from './kv';
import { declareMount, declareTransit } from './mounts';
import { isForImport } from './needed-policy';
import { documentOf } from './policy-text';
import { type DeclaredPrincipal, declarePrincipal } from './principals';
import type { LiveEngine } from './read-engine';
import { roleKinds } from './role-kinds';
import { declareEngineRoles, declareLogin } from './roles';

export interface Chosen {
  readonly engines: readonly LiveEngine[];
  readonly auths: readonly LiveAuth[];
}

const outside = 'Users, groups, entities and other kinds of roles stay outside the program, and keep their policies.';

/**
 * Adopts the chosen mounts, the policies that name them or that their roles give, and the roles that give only these policies.
 *
 * @param owners Names of the stacks that have objects already, by the paths of these.
 */
export function adoptionOf(
  vault: VaultContents,
  { engines, auths }: Chosen,
  owners: ReadonlyMap<string, string>,
): Adoption {
  const adoption = new Adoption(vault, owners);
  const methods = new AuthMethods(adoption);
  for (const engine of engines) declareContents(adoption, engine);
  for (const auth of auths) methods.adopt(auth);

  const mounts = [...engines.map(({ path }) => path), ...auths.map(({ path }) => `auth/${path}`)];
  const given = new Set(
    auths.flatMap(({ config = {}, roles }) => [config, ...roles.map(({ data }) => data)].flatMap(policiesIn)),
  );
  const policies = vault.policies.filter(
    (one) => one.name !== 'default' && (given.has(one.name) || (names(one, mounts) && !isForImport(one.text))),
  );
  const principals = new Map<string, DeclaredPrincipal>();
  for (const policy of policies) {
    const principal = declarePrincipal(adoption, methods, policy);
    if (principal) principals.set(policy.name, principal);
  }

  const givesOne = (data: Data) => policiesIn(data).some((name) => principals.has(name));
  for (const auth of vault.auths) {
    for (const role of auth.roles.filter(({ data }) => auths.includes(auth) || givesOne(data))) {
      if (roleKinds.has(`auth/${auth.type}`)) declareLogin(adoption, methods, principals, auth, role);
      else adoption.leftAlone.set(`auth/${auth.path}/${role.folder}/${role.name}`, outside);
    }
  }
  for (const [kind, all] of [
    ['group', vault.groups],
    ['entity', vault.entities],
  ] as const) {
    for (const { name, policies } of all)
      if (givesOne({ policies })) adoption.leftAlone.set(`identity/${kind}/name/${name}`, outside);
  }
  for (const { path, reason } of vault.unreadable) adoption.leftAlone.set(path, `It cannot be read: ${reason}.`);
  return adoption;
}

function declareContents(adoption: Adoption, engine: LiveEngine): void {
  const { path, type, options, others = [] } = engine;
  const { kvVersion } = engineKind(type, options);
  // `KvEngine` would replace a mount of the older type `generic`.
  if (kvVersion === 2 && type === 'kv') declareKv(adoption, engine);
  else if (type === 'transit') declareTransit(adoption, engine);
  else if (roleKinds.has(type)) {
    const mount = declareMount(adoption, engine);
    if (mount) declareEngineRoles(adoption, engine, mount);
  } else if (kvVersion === 1) {
    adoption.leftAlone.set(
      `sys/mounts/${path}`,
      'Version 1 of KV does not return the names of fields without their values.',
    );
  } else adoption.leftAlone.set(`sys/mounts/${path}`, `The import of the type ${type} is not supported.`);
  for (const [other, reason] of others) adoption.leftAlone.set(other, reason);
}

/** Whether a rule begins with one of the mounts. A wildcard in place of the mount does not count: such a policy is for all of Vault. */
function names({ text }: LivePolicy, mounts: readonly string[]): boolean {
  const isInside = (path: string) => mounts.some((mount) => `${path.replace(/\*$/, '')}/`.startsWith(`${mount}/`));
  try {
    return mounts.some((mount) => text.includes(mount)) && documentOf(text).rules.some(({ path }) => isInside(path));
  } catch (error) {
    // The attempt to declare it reports the reason.
    if (error instanceof UserError) return true;
    throw error;
  }
}

/** Vault ignores the case of these names. A team of GitHub has them in `value`, with commas. */
function policiesIn(data: Data): readonly string[] {
  const lists = ['token_policies', 'policies', 'allowed_policies', 'value'].flatMap((field) => data[field] ?? []);
  return lists.flatMap((one) => String(one).split(',')).map((name) => name.trim().toLowerCase());
}

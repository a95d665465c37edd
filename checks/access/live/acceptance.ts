import { groupBy } from '../../../constructs/vault/acl/group-by';
import type { AuthKind } from '../../../constructs/vault/internal/kinds/kind';
import { listIn } from '../../comparison/fields';
import type { Data, LiveAlias } from './contents';
import { matchesGlob, type Role } from './roles';

/** Whether the owner of an entity alias can log in with a role. Undefined if that depends on claims or labels that Vault does not store. */
export function accepts(kind: AuthKind, role: Data, alias: LiveAlias): boolean | undefined {
  const { name } = alias;
  const among = (list: unknown, value: string) => listIn(list).some((glob) => matchesGlob(glob, value));
  if (kind.alias === 'choice of the caller')
    return among(String(role['allowed_entity_aliases'] ?? '').toLowerCase(), name.toLowerCase());
  if (kind.alias === 'service account') {
    // The alias is either `<namespace>/<name>` or a UID, and each role uses one of the two.
    if (name.includes('/') !== (role['alias_name_source'] === 'serviceaccount_name')) return false;
    const [namespace, account] = serviceAccountOf(alias);
    if (!namespace || !account) return undefined;
    if (!among(role['bound_service_account_names'], account)) return false;
    if (among(role['bound_service_account_namespaces'], namespace)) return true;
    return role['bound_service_account_namespace_selector'] ? undefined : false;
  }
  if (kind.alias !== 'claim') return undefined;
  const claims = claimsOf(role);
  const isName = (wanted: unknown) =>
    role['bound_claims_type'] === 'glob' ? matchesGlob(String(wanted), name) : String(wanted) === name;
  const onName = claims.filter(([claim]) => claim === role['user_claim']);
  if (!onName.every(([, wanted]) => [wanted].flat().some(isName))) return false;
  return onName.length === claims.length ? true : undefined;
}

/** Indexes the roles of an auth method. The returned function finds the roles for which `accepts` can be true, so the others are not tested. */
export function candidatesAmong(kind: AuthKind, roles: readonly Role[]): (alias: LiveAlias) => readonly Role[] {
  if (kind.alias === 'service account') {
    const named = roles.flatMap((role) =>
      listIn(role.data['bound_service_account_names']).map((name) => ({ name, role })),
    );
    const byName = groupBy(named, ({ name }) => (name.includes('*') ? '*' : name));
    return (alias) => {
      const [, account] = serviceAccountOf(alias);
      return account ? [account, '*'].flatMap((name) => byName.get(name) ?? []).map(({ role }) => role) : roles;
    };
  }
  const byNameAlone = ({ data }: Role) => claimsOf(data).every(([claim]) => claim === data['user_claim']);
  const found = kind.alias === 'claim' || kind.alias === 'choice of the caller' ? roles.filter(byNameAlone) : [];
  return () => found;
}

function serviceAccountOf({ name, metadata }: LiveAlias): readonly (string | undefined)[] {
  return name.includes('/')
    ? name.split('/')
    : [metadata['service_account_namespace'], metadata['service_account_name']];
}

function claimsOf(role: Data): readonly (readonly [string, unknown])[] {
  const subject = role['bound_subject'] ? [['sub', role['bound_subject']] as const] : [];
  return [...Object.entries(role['bound_claims'] ?? {}), ...subject];
}

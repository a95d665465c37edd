import { authKind } from '../../../constructs/vault/internal/kinds/lookup';
import { listIn, policiesOf, policyNames } from '../../comparison/fields';
import { conditionsIn } from '../logins';
import { accountArguments } from '../method-logins';
import type { Data, LiveAuth, LiveRole } from './contents';
import type { Scope } from './policies';

/** A way to log in at an auth method. Its policies do not include those of the entity and its identity groups. */
export interface Role {
  /** Path below the mount, such as `role/web`. Empty for a login that needs no role or user entry, as at LDAP. */
  readonly path: string;
  readonly name: string;
  readonly data: Data;
  /** Conditions for a login, for example `audience vault`. */
  readonly bound: readonly string[];
  /** Policy names, without their namespace. They include `default` if tokens get it. */
  readonly policies: readonly string[];
  /** Groups of the identity provider that every login with this role belongs to. */
  readonly groups: readonly string[];
  /** The configuration, user and groups that `policies` come from, by path below the mount. @default - all come from the role itself */
  readonly parts?: readonly Pick<Role, 'path' | 'policies'>[];
}

/** Whether the method has users and groups instead of roles. A login gets the policies of the configuration, the user and the user's groups. */
export const hasDirectory = ({ type }: LiveAuth): boolean => authKind(type).alias === 'directory member';

export const isUser = ({ path }: Role): boolean => /^(map\/)?users\//.test(path);

export function rolesOf(auth: LiveAuth, scope: Scope): readonly Role[] {
  if (auth.type === 'token') return auth.roles.flatMap((role) => tokenRoles(role, scope));
  if (hasDirectory(auth)) return directoryRoles(auth);
  return auth.roles.map((role) => roleOf(role, withDefault(policiesOf(role.data), role.data)));
}

function withDefault(policies: readonly string[], settings: Data): readonly string[] {
  return settings['token_no_default_policy'] === true ? policies : [...policies, 'default'];
}

function roleOf({ folder, name, data }: LiveRole, policies: readonly string[], groups: readonly string[] = []): Role {
  return { path: `${folder}/${name}`, name, data, bound: boundBy(data), policies, groups };
}

function boundBy(data: Data): readonly string[] {
  const isSet = (value: unknown) => (typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : Boolean(value));
  const given = Object.entries(data).filter(
    ([name, value]) => isSet(value) && !/^(role|bound_claims)_type$/.test(name),
  );
  const ofCertificates = given.filter(([name]) => /^allowed_(common_names|\w+_sans|organizational_units)$/.test(name));
  return [
    ...conditionsIn(Object.fromEntries(given), String),
    ...ofCertificates.map(([name, value]) => `${name.slice(8).replaceAll('_', ' ')} ${listIn(value).join(' or ')}`),
  ];
}

function directoryRoles(auth: LiveAuth): readonly Role[] {
  const { config = {}, type, roles } = auth;
  const isGroup = ({ folder }: LiveRole) => /groups|teams/.test(folder);
  const partOf = ({ folder, name, data }: LiveRole) => ({ path: `${folder}/${name}`, policies: policiesOf(data) });
  const groups = new Map(roles.filter(isGroup).map((group) => [keyAt(auth, group.name), partOf(group)]));
  const ofAll = roles.filter(({ name }) => name === authKind(type).everyone);
  const common = [{ path: '', policies: withDefault(policiesOf(config), config) }, ...ofAll.map(partOf)];
  const accounts = accountArguments.filter((name) => config[name]).map((name) => `${name} ${config[name]}`);
  const bound = [...accounts, ...boundBy(config)];
  const named = roles.map((role) => {
    const memberOf = isGroup(role) ? [role.name] : listIn(role.data['groups']);
    const ofGroups = memberOf.flatMap((name) => groups.get(keyAt(auth, name)) ?? []);
    return { ...roleOf(role, [], memberOf), bound, ...fromParts([...common, partOf(role), ...ofGroups]) };
  });
  const general = fromParts([...common, { path: '', policies: policyNames(config['unregistered_user_policies']) }]);
  return auth.config ? [{ path: '', name: '', data: config, bound, groups: [], ...general }, ...named] : named;
}

/** Returns the fields of a role that has the policies of all these parts. */
export function fromParts(parts: NonNullable<Role['parts']>): Pick<Role, 'policies' | 'parts'> {
  return { parts, policies: parts.flatMap(({ policies }) => policies) };
}

/** Normalizes the name of a user or group as the method does: to lower case, unless `case_sensitive_names` is set. */
export function keyAt({ config }: LiveAuth, name: string): string {
  return config?.['case_sensitive_names'] === true ? name : name.toLowerCase();
}

/**
 * Returns the kinds of token that a token role can create. A token gets all allowed policies, or only those that the caller requests.
 * Each policy is also listed alone, because the caller can leave out another policy that has a `deny`.
 *
 * A role that only disallows policies allows all others. A role without either list passes on the caller's policies, and is not listed.
 */
function tokenRoles(role: LiveRole, { contents }: Scope): readonly Role[] {
  const [allowed = [], allowedGlobs = [], refused = [], refusedGlobs = []] = ['allowed', 'disallowed'].flatMap((kind) =>
    [`${kind}_policies`, `${kind}_policies_glob`].map((field) => policyNames(role.data[field])),
  );
  const isRefused = (name: string) => refused.includes(name) || refusedGlobs.some((glob) => matchesGlob(glob, name));
  const isOpen = allowed.length + allowedGlobs.length === 0 && refused.length + refusedGlobs.length > 0;
  const matching = contents.policies
    .map(({ name }) => name)
    .filter((name) => isOpen || allowedGlobs.some((glob) => matchesGlob(glob, name)));
  const giving = (names: readonly string[]) =>
    roleOf(role, isRefused('default') || names.includes('root') ? names : withDefault(names, role.data));
  const usual = allowed.length > 0 && !allowed.some(isRefused) ? [giving(allowed)] : [];
  const single = [...new Set([...allowed, ...matching])].filter((name) => !isRefused(name) && name !== 'default');
  return [
    ...usual,
    ...single
      .filter((name) => allowed.join() !== name)
      .map((name) => ({ ...giving([name]), bound: [...boundBy(role.data), `asks for the policy ${name}`] })),
  ];
}

/** Whether a text matches a glob, in which `*` matches any characters. */
export function matchesGlob(glob: string, text: string): boolean {
  const [first = '', ...others] = glob.split('*');
  const last = others.pop();
  if (last === undefined) return glob === text;
  if (!text.startsWith(first)) return false;
  let at = first.length;
  for (const part of others) {
    const found = text.indexOf(part, at);
    if (found < 0) return false;
    at = found + part.length;
  }
  return text.slice(at).endsWith(last);
}

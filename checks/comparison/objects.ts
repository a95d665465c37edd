// The form in which objects of the program and of a running Vault are compared.
import { authKind, engineKind } from '../../constructs/vault/internal/kinds/lookup';
import { type Fields, listIn, policiesOf } from './fields';

export interface VaultObject {
  /** A mount is a secrets engine or an auth method. A role can also be a user, group, team or certificate of an auth method. */
  readonly kind: 'policy' | 'mount' | 'role' | 'entity' | 'group';
  /** For a mount or a role, its API path: `auth/kubernetes`, `auth/kubernetes/role/shop`. */
  readonly name: string;
  /** @default - unknown, so only the existence of the object is compared */
  readonly settings?: Settings;
}

/** Values in a canonical form. A setting that is missing or empty is not set. `undefined` means that only Terraform can compute it. */
export type Settings = Readonly<Record<string, string | undefined>>;

/** Returns a mount. All names of a plugin count as the same type. */
export function mountObject(path: string, type: string): VaultObject {
  const plugin = path.startsWith('auth/')
    ? authKind(type).type.replace(/^oidc$/, 'jwt')
    : engineKind(type).type.replace(/^kv-v\d$/, 'kv');
  return { kind: 'mount', name: path, settings: { type: canonical(plugin) } };
}

/** Fields that decide who can log in. Those that end in `_type` are skipped, because Vault fills in defaults. */
const condition = /^(bound_(?!.*_type$)|audience$|\w+_bound_cidrs$|token_no_default_policy$)/;
const lifetime = /^token_(ttl|max_ttl|period)$/;

/** Returns the policies, conditions and lifetimes of a role. */
export function roleSettings(fields: Fields): Settings {
  const settings: Record<string, string | undefined> = { policies: canonical(policiesOf(fields)) };
  for (const [name, value] of Object.entries(fields)) {
    if (lifetime.test(name)) settings[name] = canonical(inSeconds(value));
    // The provider uses plural names for some fields of the API, such as `bound_iam_principal_arns`.
    else if (condition.test(name)) settings[name.replace(/(?<=^bound_.*(arn|_id|region))s$/, '')] = canonical(value);
  }
  return settings;
}

const unitSeconds: Readonly<Record<string, number>> = { d: 86_400, h: 3600, m: 60 };

/** A request can have a duration such as `1h30m`, which Vault returns in seconds. */
function inSeconds(value: unknown): unknown {
  if (typeof value !== 'string' || !/^([\d.]+[dhms])*\d*$/.test(value)) return value;
  const parts = [...value.matchAll(/([\d.]+)(\D?)/g)];
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * (unitSeconds[unit!] ?? 1), 0);
}

/** Formats a value as a sorted list, without the `/32` that Vault drops from a range. Undefined if only Terraform can compute the value. */
export function canonical(value: unknown): string | undefined {
  const list = (items: unknown): string[] => [...new Set(listIn(String(items || '')))].sort();
  const isMap = typeof value === 'object' && value !== null && !Array.isArray(value);
  const items = isMap
    ? Object.entries(value).map(([key, inner]) => `${key} = ${list(inner).join(' or ')}`)
    : list(value);
  const joined = items
    .map((item) => item.replace(/(?<=\.\d+)\/32$/, ''))
    .sort()
    .join(', ');
  return joined.includes('${') ? undefined : joined;
}

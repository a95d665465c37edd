// Reads the configuration of a Vault through its API, without what Vault generates, so that two Vaults can be compared.
import { X509Certificate } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { Deployment } from './lab/deployment';
import type { Data } from './lab/vault-server';

/** Objects by their paths. */
export type Contents = ReadonlyMap<string, Data>;

/** Endpoints of each type of mount. One that ends with a slash is a list. */
const endpoints: Readonly<Record<string, readonly string[]>> = {
  kv: ['config', 'metadata/'],
  ssh: ['roles/'],
  transit: ['keys/'],
  database: ['config/', 'roles/', 'static-roles/'],
  aws: ['config/root', 'roles/'],
  azure: ['config', 'roles/'],
  pki: [...['acme', 'auto-tidy', 'cluster', 'crl', 'issuers', 'urls'].map((name) => `config/${name}`), 'roles/'],
  'auth/approle': ['role/'],
  'auth/aws': ['config/client', 'config/identity', 'role/'],
  'auth/github': ['config', 'map/teams/'],
  'auth/jwt': ['config', 'role/'],
  'auth/oidc': ['config', 'role/'],
  'auth/kubernetes': ['config', 'role/'],
};
const system = [
  ...['sys/policies/acl/', 'sys/policies/password/', 'sys/quotas/rate-limit/', 'sys/config/ui/headers/'],
  ...['sys/storage/raft/autopilot/configuration', 'identity/group/name/', 'identity/entity/name/'],
];

/** Fields with history, data, or credentials that `strongroom seed` writes. Vault keeps deleted groups in `parent_group_ids`. */
const GENERATED =
  /^(uuid|(created|creation|updated|last_update)_time|last_vault_rotation|last_updated_by|modify_index|subject_key_id|parent_group_ids|(current|oldest|latest)_version|versions|keys|oidc_client_id)$/;
const ID = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|\b(auth_)?[a-z]+_[\da-f]{8}\b/g;
const CERTIFICATE = /^-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\s*$/;

/** Reads all that programs can configure. */
export async function contentsOf({ vault }: Deployment): Promise<Contents> {
  const contents = new Map<string, Data>();
  const read = async (path: string): Promise<void> => {
    const data = await vault.call(path.endsWith('/') ? 'LIST' : 'GET', path);
    if (path.endsWith('/')) for (const key of data?.['keys'] ?? []) await read(path + key);
    // The test itself writes the policies of CI and break-glass.
    else if (data && !/^sys\/policies\/acl\/(ci-|break-glass)/.test(path)) contents.set(path, data);
  };
  const each = async (path: string, field?: string) => {
    const data = (await vault.call('GET', path))!;
    const entries = Object.entries<Data>(field ? data[field] : data);
    for (const [name, one] of entries) contents.set(`${path}/${name.replace(/\/$/, '')}`, one);
    return entries;
  };
  await each('sys/audit');
  await each('sys/config/auditing/request-headers', 'headers');
  for (const path of system) await read(path);
  for (const [list, prefix] of [
    ['sys/mounts', ''],
    ['sys/auth', 'auth/'],
  ] as const) {
    for (const [mount, { type }] of await each(list)) {
      await Promise.all((endpoints[prefix + type] ?? []).map((endpoint) => read(prefix + mount + endpoint)));
      for (const kind of type === 'pki' ? ['issuer', 'key'] : []) {
        for (const id of (await vault.call('LIST', `${mount}${kind}s`))?.['keys'] ?? []) {
          const data = (await vault.call('GET', `${mount}${kind}/${id}`))!;
          contents.set(`${mount}${kind}/${data[`${kind}_name`] || described(data['certificate'])}`, data);
        }
      }
    }
  }
  return contents;
}

/** Replaces each ID by the path of its object, and each certificate by its description. */
export function comparable(contents: Contents, { suffix }: Deployment): Contents {
  const paths = new Map(
    [...contents].map(([path, one]) => [one['accessor'] ?? one['id'] ?? one['issuer_id'] ?? one['key_id'], path]),
  );
  const plain = (value: unknown): unknown => {
    // An update sends such values for arguments that a creation leaves out.
    if (value === false || value === 0 || value === '0s') return undefined;
    if (Array.isArray(value))
      return value.length > 0 ? value.map((one) => JSON.stringify(plain(one))).sort() : undefined;
    if (typeof value === 'string') {
      if (CERTIFICATE.test(value)) return described(value);
      return value.replace(ID, (id) => paths.get(id) ?? 'an ID').replace(`_${suffix}`, '_own') || undefined;
    }
    if (typeof value !== 'object' || value === null) return value ?? undefined;
    const fields = Object.entries(value)
      .filter(([name]) => !GENERATED.test(name))
      .map(([name, one]) => [name, plain(one)])
      .filter(([, one]) => one !== undefined);
    return fields.length > 0 ? Object.fromEntries(fields) : undefined;
  };
  return new Map([...contents].map(([path, one]) => [path, (plain(effective(path, one)) ?? {}) as Data]));
}

/** Leaves out fields that are no settings, or have no effect. */
function effective(path: string, object: Data): Data {
  // The time until the next rotation.
  if (path.includes('/static-roles/')) return { ...object, ttl: 0 };
  // The provider sets it to 3 when it turns the cleanup off.
  if (object['cleanup_dead_servers'] === false) return { ...object, min_quorum: 0 };
  return object;
}

function described(pem: string): string {
  const { subject, issuer, validFrom, validTo, publicKey } = new X509Certificate(pem);
  const days = Math.round((Date.parse(validTo) - Date.parse(validFrom)) / 86_400_000);
  const { namedCurve, modulusLength } = publicKey.asymmetricKeyDetails ?? {};
  return `${subject} by ${issuer} for ${days} days, ${namedCurve ?? modulusLength}`;
}

/** Returns a sentence for each difference. Each begins with the path. */
export function differences(changed: Contents, fresh: Contents): readonly string[] {
  return [...new Set([...changed.keys(), ...fresh.keys()])].flatMap((path) => {
    const [is, wanted] = [changed.get(path), fresh.get(path)];
    if (!is) return `${path} is missing`;
    // A secret that the program no longer declares keeps its values.
    if (!wanted) return path.includes('/metadata/') ? [] : `${path} is left over`;
    return [...new Set([...Object.keys(is), ...Object.keys(wanted)])]
      .filter((field) => !isDeepStrictEqual(is[field], wanted[field]))
      .map(
        (field) =>
          `${path}: ${field} is ${JSON.stringify(is[field])}, but ${JSON.stringify(wanted[field])} in a new Vault`,
      );
  });
}

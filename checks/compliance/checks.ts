import { builtInPolicies, fingerprint, type Role } from '../../constructs/compliance/declared';
import { authKind } from '../../constructs/vault/internal/kinds/lookup';
import { roleKey } from '../../constructs/vault/internal/kinds/roles';
import { authority } from './authorities';
import type { ComplianceCheck, Read } from './check';
import { failure, judge, ok } from './finding';
import { rotation, secrets } from './secrets';

const seal: ComplianceCheck = {
  id: 'seal',
  why: 'KMS must protect the key that encrypts all data of Vault.',
  run: async (read, { environment }) => {
    const { type } = await read('sys/seal-status');
    return type === 'awskms' ? ok('AWS KMS') : failure(`the seal is ${type}`, redeploy(environment));
  },
};

interface AuditDevice {
  readonly type: string;
  readonly options: Readonly<Record<string, string>>;
}

const audit: ComplianceCheck = {
  id: 'audit',
  why: 'Vault rejects all requests if no audit device can write. With one device, a full disk is enough.',
  run: async (read, { environment }) => {
    const devices = Object.values<AuditDevice>((await read('sys/audit')).data);
    const fix = `deploy the stack ${environment}-vault`;
    if (devices.some(({ options }) => /^(1|t|true)$/i.test(options['log_raw'] ?? ''))) {
      return failure('an audit device logs secrets in clear text (log_raw)', `disable it, then ${fix}`);
    }
    const sinks = new Set(devices.map(({ type, options }) => options['file_path'] ?? options['address'] ?? type));
    for (const nowhere of ['discard', '/dev/null']) sinks.delete(nowhere);
    const found = [...sinks].join(', ');
    if (sinks.size >= 2) return ok(found);
    return failure(sinks.size === 0 ? 'no audit device' : `only one audit sink: ${found}`, fix);
  },
};

const tls: ComplianceCheck = {
  id: 'tls',
  why: 'Without TLS 1.2 or later, others on the network can read tokens and secrets.',
  run: async (read, { environment }) => {
    const { data } = await read('sys/config/state/sanitized');
    const listeners: readonly { readonly config: Readonly<Record<string, unknown>> }[] = data.listeners;
    const weak = listeners.flatMap(({ config: { address, tls_disable = false, tls_min_version = 'tls12' } }) => {
      if (!/^(0|f|false)$/i.test(String(tls_disable))) return `${address} has no TLS`;
      return /^tls1[23]$/.test(String(tls_min_version)) ? [] : `${address} accepts ${tls_min_version}`;
    });
    return judge(weak, 'all listeners require TLS 1.2 or later', redeploy(environment));
  },
};

const shares: ComplianceCheck = {
  id: 'shares',
  why: 'If recovery shares work without a login, everyone who reaches Vault can cancel the attempts of their holders.',
  run: async (read, { environment }) => {
    const { data } = await read('sys/config/state/sanitized');
    const open: readonly string[] = data.enable_unauthenticated_access ?? [];
    return judge(
      open.map((endpoint) => `${endpoint} needs no login`),
      'no endpoint is opened for use without a login',
      `remove vault.rootWithoutLogin, ${redeploy(environment)}`,
    );
  },
};

const policies: ComplianceCheck = {
  id: 'policies',
  why: 'Nobody has reviewed the access that a policy gives if it is not in the program.',
  run: async (read, declared) => {
    const names = (await list(read, 'sys/policies/acl')).filter((name) => !builtInPolicies.includes(name));
    const differences = await compare(names, declared.policies, '', async (name, expected) => {
      const { data } = await read(`sys/policies/acl/${name}`);
      return fingerprint(data.policy) === expected ? [] : [`${name} has other rules`];
    });
    return judge(differences, `${names.length} as in the program`, undo(declared.environment));
  },
};

/** Limit of the server, which an auth method can override. */
const MAX_TTL_SECONDS = 24 * 3600;

const logins: ComplianceCheck = {
  id: 'logins',
  why: 'The roles of auth methods decide what a token can do, and for how long.',
  run: async (read, declared) => {
    const { data: mounts } = await read('sys/auth');
    const paths = Object.keys(mounts).map((path) => path.slice(0, -1));
    const differences = await compare(paths, { token: {}, ...declared.logins }, 'auth/', async (path, roles) => {
      const { type, config } = mounts[`${path}/`];
      const longest = Math.max(config.default_lease_ttl, config.max_lease_ttl);
      return [
        ...(longest > MAX_TTL_SECONDS ? [`auth/${path} allows tokens for ${longest} s`] : []),
        ...(await roleDifferences(read, `auth/${path}`, type, roles)),
      ];
    });
    return judge(differences, `${paths.length} auth methods as in the program`, undo(declared.environment));
  },
};

async function roleDifferences(
  read: Read,
  mount: string,
  type: string,
  declared: Readonly<Record<string, Role>>,
): Promise<readonly string[]> {
  const kind = authKind(type);
  const missing = new Map(Object.entries(declared));
  const differences: string[] = [];
  for (const folder of kind.roleFolders) {
    for (const name of await list(read, `${mount}/${folder}`)) {
      const [path, key] = [`${mount}/${folder}/${name}`, roleKey(kind, folder, name)];
      const role = missing.get(key);
      missing.delete(key);
      if (role) differences.push(...fieldDifferences(path, (await read(path)).data, role));
      else differences.push(`${path} is not in the program`);
    }
  }
  const pathOf = (key: string): string => (key.includes('/') ? key : `${kind.roleFolders[0]}/${key}`);
  return [...[...missing.keys()].map((key) => `${mount}/${pathOf(key)} is missing`), ...differences];
}

function fieldDifferences(path: string, data: Readonly<Record<string, unknown>>, role: Role): readonly string[] {
  // Vault returns a list in any order, or as text with commas.
  const comparable = (value: unknown): string =>
    String(value ?? '')
      .toLowerCase()
      .split(',')
      .sort()
      .join();
  return Object.entries(role)
    .filter(([field, value]) => comparable(data[field]) !== comparable(value))
    .map(([field, value]) => `${path} has ${field} ${JSON.stringify(data[field])} instead of ${JSON.stringify(value)}`);
}

export const complianceChecks = { seal, audit, tls, shares, policies, logins, rotation, secrets, authority } as const;

const redeploy = (environment: string) =>
  `deploy the stack ${environment}-vault-server, then run: npx strongroom roll ${environment}`;

const undo = (environment: string) =>
  `find the change in the audit log, and undo it; if the program has changed, run: npx strongroom apply ${environment}`;

async function list(read: Read, path: string): Promise<readonly string[]> {
  return (await read(`${path}?list=true`))?.data.keys ?? [];
}

/** Lists the names that only Vault or only the program has, and the differences of all others. */
async function compare<Expected>(
  found: readonly string[],
  declared: Readonly<Record<string, Expected>>,
  prefix: string,
  differences: (name: string, expected: Expected) => Promise<readonly string[]>,
): Promise<readonly string[]> {
  const all = Object.keys(declared).flatMap((name) => (found.includes(name) ? [] : `${prefix}${name} is missing`));
  for (const name of found) {
    if (Object.hasOwn(declared, name)) all.push(...(await differences(name, declared[name]!)));
    else all.push(`${prefix}${name} is not in the program`);
  }
  return all;
}

// The checks that compare Vault with the program.
import { type Declared, fingerprint } from '../../constructs/compliance/declared';
import { authKind } from '../../constructs/vault/internal/kinds/lookup';
import { type Comparison, changedSettings, compare } from '../comparison/compare';
import { type Fields, policyFields } from '../comparison/fields';
import { apiPath, type List, listLogins, listNamed } from '../comparison/list-objects';
import { roleSettings, type VaultObject } from '../comparison/objects';
import type { ComplianceCheck, Read } from './check';
import { judge } from './finding';

export const policies: ComplianceCheck = {
  id: 'policies',
  why: 'Nobody has reviewed the access that a policy gives if it is not in the program.',
  run: async (read, { environment, policies: checksums }) => {
    const inProgram = Object.keys(checksums).map((name): VaultObject => ({ kind: 'policy', name }));
    const comparison = compare(await listNamed(listWith(read), 'policy'), inProgram);
    const problems = unpaired(comparison);
    for (const { found, declared } of comparison.shared) {
      const checksum = checksums[declared.name];
      const { data } = await read(apiPath(found));
      if (checksum && fingerprint(data.policy) !== checksum) problems.push(`${found.name} has other rules`);
    }
    return judge(problems, `${comparison.shared.length} as in the program`, undo(environment));
  },
};

/** Limit of the server, which an auth method can override. */
const MAX_TTL_SECONDS = 24 * 3600;

interface AuthMethod {
  readonly type: string;
  readonly config: { readonly default_lease_ttl: number; readonly max_lease_ttl: number };
}

export const logins: ComplianceCheck = {
  id: 'logins',
  why: 'The roles of auth methods decide what a token can do, and for how long.',
  run: async (read, { environment, logins: expected }) => {
    const methods: Readonly<Record<string, AuthMethod>> = (await read('sys/auth')).data;
    // The policy of the job covers only these auth methods.
    const isDeclared = (path: string): boolean => path === 'token' || Object.hasOwn(expected, path);
    const comparison = compare(await listLogins(listWith(read), methods, isDeclared), loginObjects(expected, methods));
    const problems = unpaired(comparison);
    for (const [key, { config }] of Object.entries(methods)) {
      const path = key.slice(0, -1);
      const longest = Math.max(config.default_lease_ttl, config.max_lease_ttl);
      if (isDeclared(path) && longest > MAX_TTL_SECONDS) problems.push(`auth/${path} allows tokens for ${longest} s`);
    }
    for (const { found, declared } of comparison.shared) {
      if (declared.fields) problems.push(...changedFields(found.name, (await read(found.name)).data, declared.fields));
    }
    return judge(problems, `${Object.keys(methods).length} auth methods as in the program`, undo(environment));
  },
};

interface DeclaredLogin extends VaultObject {
  /** @default - it is an auth method */
  readonly fields?: Fields;
}

/** Leaves out the roles of a missing auth method, because their paths depend on its type. */
function loginObjects(
  expected: Declared['logins'],
  methods: Readonly<Record<string, AuthMethod>>,
): readonly DeclaredLogin[] {
  return Object.entries(expected).flatMap(([path, roles]) => {
    const mount: DeclaredLogin = { kind: 'mount', name: `auth/${path}` };
    const method = methods[`${path}/`];
    if (!method) return mount;
    const { roleFolders } = authKind(method.type);
    const inside = Object.entries(roles).map(([key, role]): DeclaredLogin => {
      const rolePath = key.includes('/') ? key : `${roleFolders[0]}/${key}`;
      return { kind: 'role', name: `${mount.name}/${rolePath}`, fields: { ...role } };
    });
    return [mount, ...inside];
  });
}

/** Compares the fields of a role that the job has a value for. */
function changedFields(path: string, found: Fields, declared: Fields): readonly string[] {
  const policyField = policyFields.find((field) => field in declared) ?? 'policies';
  return changedSettings(roleSettings(found), roleSettings(declared))
    .map((setting) => (setting === 'policies' ? policyField : setting))
    .filter((field) => field in declared)
    .map(
      (field) => `${path} has ${field} ${JSON.stringify(found[field])} instead of ${JSON.stringify(declared[field])}`,
    );
}

function unpaired({ missing, undeclared }: Comparison<VaultObject>): string[] {
  return [
    ...missing.map(({ name }) => `${name} is missing`),
    ...undeclared.map(({ name }) => `${name} is not in the program`),
  ];
}

function listWith(read: Read): List {
  return async (folder) => (await read(`${folder}?list=true`))?.data.keys ?? [];
}

const undo = (environment: string): string =>
  `find the change in the audit log, and undo it; if the program has changed, run: npx strongroom apply ${environment}`;

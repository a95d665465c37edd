import { Escalations } from '../../../checks/access/escalation';
import { accessReport } from '../../../checks/access/report';
import { Acl } from '../../../constructs/vault/acl/acl';
import { parse } from '../../../constructs/vault/acl/parse';
import { withEngineDefaults } from '../../../constructs/vault/internal/kinds/defaults';
import { hcl, inside, type Rules } from './sample-stacks';

const mounts = {
  vault_mount: [
    { path: 'shop/db', type: 'database' },
    { path: 'pki', type: 'pki' },
    { path: 'shop/transit', type: 'transit' },
    { path: 'kv', type: 'kv' },
  ],
  vault_aws_secret_backend: [{ path: 'shop/aws' }],
  vault_auth_backend: [
    { path: 'kubernetes', type: 'kubernetes' },
    { path: 'ci', type: 'approle' },
    { path: 'iam', type: 'aws' },
  ],
};

function powers(rules: Rules | string): Readonly<Record<string, readonly string[]>> {
  const { principals } = accessReport('prod', [inside({ it: rules }, mounts)]);
  const { escalations } = principals.find(({ name }) => name === 'it')!;
  return Object.fromEntries(escalations.map(({ power, paths }) => [power, paths]));
}

test('the use of granted secrets is not an escalation', () => {
  expect(
    powers({
      'kv/data/*': 'create read update patch delete list',
      'kv/roles/app': 'update',
      'shop/db/creds/app': 'read',
      'pki/issue/app': 'update',
      'shop/transit/encrypt/app': 'update',
      'sys/policies/acl/*': 'read list',
      'sys/mounts/kv/tune': 'update',
      'auth/token/create': 'update',
      'auth/+/role/*': 'read list',
    }),
  ).toEqual({});
});

test.each([
  ['sys/policies/acl/shop', 'update', 'write policies, and so grant itself any access'],
  ['sys/auth/*', 'update sudo', 'enable auth methods, and so decide who can log in'],
  ['sys/mounts/shop/*', 'update', 'enable, replace and move secrets engines'],
  ['sys/generate-root/*', 'update', 'generate a root token, with enough recovery shares'],
  ['sys/audit/*', 'update sudo', 'have every secret and token logged in clear text'],
  ['sys/storage/raft/snapshot', 'read', 'download all data of Vault, which the unseal key decrypts'],
  ['identity/group/id/+', 'update', 'attach policies to entities and groups, or join a group'],
  ['auth/token/create', 'update sudo', 'create tokens with any policy'],
  ['auth/kubernetes/role/app', 'create', 'attach policies to a role, then log in with it'],
  ['auth/+/role/shop-*', 'update', 'attach policies to a role, then log in with it'],
  ['auth/iam/config/client', 'update', 'replace the identity provider, then log in as anyone'],
  ['auth/ci/role/app/secret-id', 'update', 'generate secret IDs, then log in with the role'],
  ['pki/root/sign-intermediate', 'update', 'sign a CA of its own, which can issue any certificate'],
  ['pki/sign-verbatim/app', 'update', 'issue certificates for any name'],
  ['shop/transit/export/encryption-key/app', 'read', 'export encryption keys that are exportable'],
  ['shop/db/config/orders', 'update', "send the password of Vault's database user to another server"],
  ['shop/db/roles/app', 'create', "run any statement as Vault's database user"],
  ['shop/aws/roles/app', 'update', "get credentials with any permission of Vault's AWS user"],
])('a rule %s with %s can %s', (path, capabilities, power) => {
  expect(powers({ [path]: capabilities })).toMatchObject({ [power]: [path] });
});

test.each([
  ['sys/auth/*', 'update'],
  ['sys/raw/*', 'read update'],
  ['pki/root/sign-self-issued', 'update'],
  ['shop/transit/roles/app', 'update'],
  ['elsewhere/roles/app', 'update'],
])('a rule %s with %s is not an escalation: sudo or the engine is missing', (path, capabilities) => {
  expect(powers({ [path]: capabilities })).toEqual({});
});

test('a more specific rule that denies prevents an escalation', () => {
  const wide = { 'shop/transit/*': 'read' };
  expect(Object.keys(powers(wide))).toHaveLength(1);
  expect(powers({ ...wide, 'shop/transit/export/*': 'deny', 'shop/transit/backup/+': 'deny' })).toEqual({});
});

test('a wildcard in the mount path matches all mounts', () => {
  expect(powers({ '+/db/roles/*': 'update' })).toEqual({
    "run any statement as Vault's database user": ['+/db/roles/*'],
  });
  expect(Object.keys(powers({ '*': 'create read update sudo' })).length).toBeGreaterThan(20);
});

const writesPolicies = 'write policies, and so grant itself any access';

test.each(['min_wrapping_ttl = "1m"', 'max_wrapping_ttl = "1h"', 'required_parameters = ["policy"]'])(
  '%s does not hide an escalation',
  (limit) => {
    const policy = `path "sys/policies/acl/*" {\n  capabilities = ["update"]\n  ${limit}\n}`;
    expect(powers(policy)).toEqual({ [writesPolicies]: ['sys/policies/acl/*'] });
  },
);

test.each([
  ['sys/policies/acl/team*', 'sys/policies/acl/team'],
  ['sys/policies/acl/*', 'sys/policies/acl/a*'],
  ['auth/kubernetes/role/+', 'auth/kubernetes/role/anything'],
  ['auth/kubernetes/role/team*', 'auth/kubernetes/role/team'],
  ['auth/ci/role/+/secret-id', 'auth/ci/role/a*'],
])('a rule %s is an escalation, even if %s is denied', (path, denied) => {
  expect(Object.values(powers({ [path]: 'update', [denied]: 'deny' }))).toContainEqual([path]);
});

test.each([
  'sys/policies/acl/tune',
  'auth/kubernetes/role/tune',
  'sys/mounts/tune',
  'sys/policies/acl/shop/app',
  'sys/mounts/shop/eu/*',
  'sys/auth/shop/eu/jwt',
  'sys/audit/shop/eu/file',
  'sys/raw/sys/policy/*',
])('the name in %s does not hide an escalation', (path) => {
  expect(Object.values(powers({ [path]: 'update sudo' }))).toEqual([[path]]);
});

test.each(['sys/mounts/+/tune', 'sys/mounts/shop/db/tune', 'sys/auth/ci/tune'])(
  'tuning with %s is not an escalation',
  (path) => {
    expect(powers({ [path]: 'update sudo' })).toEqual({});
  },
);

const aclOf = (rules: Rules) => new Acl([{ name: 'it', rules: parse(hcl(rules)).rules }]);

test.each(['team/sys/auth/jwt', 'team/pki/root/sign-self-issued'])(
  '%s in a namespace is an escalation only with sudo',
  (path) => {
    const namespace = 'team/';
    const escalations = new Escalations(
      [
        { path: 'team/sys', type: 'system', namespace },
        { path: 'team/pki', type: 'pki', namespace },
      ],
      ['team/pki'],
    );
    expect(escalations.of(aclOf({ [path]: 'update' }))).toEqual([]);
    expect(escalations.of(aclOf({ [path]: 'update sudo' }))).toMatchObject([{ paths: [path] }]);
  },
);

test('escalations, their rules and their mounts are sorted, also for types without a description', () => {
  const escalations = new Escalations(
    ['b', 'a', 'auth/c'].map((path) => ({ path, type: 'plugin' })),
    [],
  );
  const rules = {
    'b/roles/app': 'create',
    'auth/c/config': 'update',
    'auth/c/users/ann': 'create',
    'a/config': 'update',
  };
  expect(escalations.of(aclOf(rules))).toMatchObject([
    { power: expect.stringMatching(/^attach policies/), mounts: ['auth/c'] },
    {
      power: expect.stringMatching(/^configure a secrets engine/),
      paths: ['a/config', 'b/roles/app'],
      mounts: ['a', 'b'],
    },
    { power: expect.stringMatching(/^replace the identity provider/), mounts: ['auth/c'] },
  ]);
});

test('by default, writing a named object of a described engine is an escalation', () => {
  const resources = { set: { path: 'sets', name: 'name' }, status: { path: 'status' }, other: { name: 'name' } };
  const { escalations } = withEngineDefaults({ type: 'plugin', resources });
  const paths = Object.values(escalations)
    .flat()
    .map(({ path }) => path);
  expect(paths).toEqual(['config', 'config/+', 'role/+', 'roles/+', 'static-roles/+', 'sets/+']);
});

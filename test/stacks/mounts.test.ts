import { AuthBackend } from '@cdktf/provider-vault/lib/auth-backend';
import { CertAuthBackendRole } from '@cdktf/provider-vault/lib/cert-auth-backend-role';
import { DatabaseSecretBackendRole } from '@cdktf/provider-vault/lib/database-secret-backend-role';
import { Mount } from '@cdktf/provider-vault/lib/mount';
import { NomadSecretBackend } from '@cdktf/provider-vault/lib/nomad-secret-backend';
import { TerraformVariable } from 'cdktf';
import { fingerprint } from '../../constructs/compliance/declared';
import { Acl } from '../../constructs/vault/acl/acl';
import { parse } from '../../constructs/vault/acl/parse';
import { KvEngine } from '../../constructs/vault/engines/kv-engine';
import { synthesizeShop } from './small-project';

const version2 = ['shop/kv', 'a/b/c', 'a/kv', 'shop/keys', 'team', 'shop/metadata', 'a/b/metadata/c'];
const version1 = { flat: 'kv', 'shop/flat': 'kv-v1', 'old/keys': 'generic' };

const { stacks } = synthesizeShop(
  (shop) => {
    for (const path of version2) new KvEngine(shop, path.replaceAll('/', '-'), { path });
    new Mount(shop, 'raw', { path: '/raw/db/', type: 'database' });
    new Mount(shop, 'overridden', { path: 'other', type: 'database' }).addOverride('path', 'moved/db');
    new NomadSecretBackend(shop, 'nomad', { backend: 'jobs/nomad' });
    new AuthBackend(shop, 'approle', { path: 'team/approle', type: 'approle' });
    for (const [path, type] of Object.entries(version1)) new Mount(shop, `v1-${type}`, { path, type });
    new Mount(shop, 'computed', { path: 'computed', type: new TerraformVariable(shop, 'type', {}).stringValue });
    new Mount(shop, 'wildcard', { path: '+', type: 'database' });
    new CertAuthBackendRole(shop, 'web', { backend: 'machines', name: 'web', certificate: 'pem' });
    for (const backend of ['by-hand', 'flat', 'flat/inner', 'old'])
      new DatabaseSecretBackendRole(shop, `role-${backend}`, {
        backend,
        name: 'app',
        dbName: 'db',
        creationStatements: [],
      });
  },
  {},
  {
    extend: ({ stack, addStack }) => {
      new Mount(stack('vault'), 'late', { path: 'late', type: 'database' });
      new AuthBackend(addStack('extra', { providers: ['vault'] }), 'ldap', { path: 'extra/ldap', type: 'ldap' });
    },
  },
);
const policies = stacks
  .find(({ part }) => part === 'vault')!
  .resources('vault_policy')
  .map(({ config }) => ({ name: String(config['name']), rules: parse(String(config['policy'])).rules }));
const whoCan = (op: 'read' | 'update', path: string) =>
  policies
    .filter((policy) => new Acl([policy]).decide({ path, op }).allowed)
    .map(({ name }) => name)
    .sort();

test.each(['shop/kv', 'a/b/c', 'a/kv', 'team'])('CI, compliance and people reach the metadata of %s', (mount) => {
  expect(whoCan('read', `${mount}/metadata/app`)).toEqual([
    'auditor',
    'break-glass',
    'ci-apply',
    'ci-plan',
    'compliance-check',
    'security',
  ]);
  expect(whoCan('update', `${mount}/metadata/app`)).toEqual(['break-glass', 'ci-apply']);
});

test.each([
  'raw/db/roles/app',
  'moved/db/roles/app',
  'jobs/nomad/config/access',
  'auth/team/approle/role/app',
  'auth/machines/certs/web',
  'by-hand/roles/app',
  'late/roles/app',
  'auth/extra/ldap/groups/ops',
])('CI configures %s, in a mount from a resource of the provider', (path) =>
  expect(whoCan('update', path)).toContain('ci-apply'),
);

test('nobody reads a secret that is named like an endpoint', () => {
  const paths = version2.flatMap((mount) =>
    ['config', 'keys/app', 'metadata/app', 'app'].map((secret) => `${mount}/data/${secret}`),
  );
  expect(paths.filter((path) => whoCan('read', path).length > 0)).toEqual([]);
});

test('no rule names a folder of the example project', () => {
  expect(JSON.stringify(policies)).not.toContain('smart-dairy');
});

test.each([...Object.keys(version1), 'computed', 'undeclared', 'shop/undeclared'])(
  'no rule matches in %s, which can be KV version 1',
  (mount) => {
    const segments = mount.split('/');
    const reaches = (path: string) =>
      segments.every((segment, index) => [segment, '+', '*'].includes(path.split('/')[index]!));
    expect(policies.flatMap(({ rules }) => rules.map(({ path }) => path)).filter(reaches)).toEqual([]);
  },
);

test('a mount has only the rules of its type', () => {
  const paths = new Set(policies.flatMap(({ rules }) => rules.map(({ path }) => path)));
  expect([...paths].filter((path) => path.startsWith('shop/kv/')).sort()).toEqual([
    'shop/kv/config',
    'shop/kv/metadata/*',
    'shop/kv/subkeys/*',
  ]);
  expect(
    ['shop/kv/issuers/generate/root/internal', 'raw/db/metadata/app'].flatMap((path) => whoCan('update', path)),
  ).toEqual([]);
  expect(whoCan('update', 'auth/team/approle/map/teams/ops')).toEqual(['break-glass']);
});

test("a mount from extend waits for CI's policy, and the compliance job expects both", () => {
  const [vault, operations] = ['vault', 'operations'].map((name) => stacks.find(({ part }) => part === name)!);
  const ciApply = vault!.resources('vault_policy').find(({ config }) => config['name'] === 'ci-apply')!;
  expect(vault!.resources('vault_mount')[0]!.config['depends_on']).toContain(ciApply.address);
  const files = operations!.resources('kubernetes_config_map_v1')[0]!.config['data'] as Record<string, string>;
  expect(JSON.parse(files['expected.json']!)).toMatchObject({
    policies: { 'ci-apply': fingerprint(String(ciApply.config['policy'])) },
    logins: { 'extra/ldap': {} },
  });
});

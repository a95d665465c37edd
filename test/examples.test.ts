import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { checkStacks } from '../checks/guardrails/check';
import type { Tenant } from '../config/tenant';
import type { KubernetesObject } from '../constructs/platform/custom-resources';
import { prod } from '../environments/prod';
import { AcmeCertificates } from '../examples/acme-certificates';
import { ParcelsInGit } from '../examples/argo-cd';
import { EnvelopeEncryption } from '../examples/envelope-encryption';
import { HmacWebhooks } from '../examples/hmac-webhooks';
import { Mysql } from '../examples/mysql';
import { OfflineRoot } from '../examples/offline-root-ca';
import { PasswordRules } from '../examples/password-policy';
import { PlatformSecrets } from '../examples/platform-secrets';
import { ReEncryptData } from '../examples/re-encrypt-data';
import { Redis } from '../examples/redis';
import { RotatedAuthority } from '../examples/rotate-certificate-authority';
import { SingleSignOn } from '../examples/single-sign-on';
import { Parcels } from '../examples/tenant';
import { Parcels as ParcelsWithDatabase } from '../examples/tenant-with-database';
import { TlsCertificates } from '../examples/tls-certificates';
import { WriteOnlySecret } from '../examples/write-only-secret';
import { addStacks } from '../stacks/environment-stacks';
import { TenantStack } from '../stacks/tenant-stack';
import { synthesizeApp } from '../synth/synthesize-app';
import type { SynthesizedStack } from '../synth/synthesized-stack';
import { texts } from '../synth/terraform-json';
import { shopRootPem } from './constructs/vault/engines/pki-certificates';
import { loadEnvironments } from './example/project';
import { smallProject, trial } from './small-project';

const [environment] = loadEnvironments([
  { ...prod, databases: { 'parcels-carts': { host: 'redis.parcels.internal', ca: shopRootPem } } },
]);

/** The rules of all policies of an example, for example `parcels/data/carrier: read`. */
const access = (stack: SynthesizedStack) =>
  stack
    .resources('vault_policy')
    .flatMap(({ config }) => [...String(config['policy']).matchAll(/path "(.+)" \{\n {2}capabilities = \[(.+)\]/g)])
    .map(([, path, capabilities]) => `${path}: ${capabilities!.replace(/\W+/g, ' ').trim()}`)
    .sort();

/** One argument of all resources of a type. */
const values = (type: string, argument: string) => (stack: SynthesizedStack) =>
  stack.resources(type).map(({ config }) => config[argument]);

const role = 'vault_database_secret_backend_role';

type Example = readonly [
  file: string,
  fact: string,
  Tenant: Tenant,
  actual: (stack: SynthesizedStack) => unknown,
  expected: unknown,
];

const examples: readonly Example[] = [
  ['tenant.ts', 'the tracker reads one secret', Parcels, access, ['parcels/data/carriers: read']],
  ['argo-cd.ts', 'Terraform applies no objects of the cluster', ParcelsInGit, values('helm_release', 'name'), []],
  [
    'platform-secrets.ts',
    'the store reads both secrets, and operators read none',
    PlatformSecrets,
    (stack) => access(stack).filter((rule) => /\/data\/.*read/.test(rule)),
    ['platform-secrets/kv/data/alertmanager: read', 'platform-secrets/kv/data/argocd: read'],
  ],
  [
    'tenant-with-database.ts',
    'users are members of a group role',
    ParcelsWithDatabase,
    values(role, 'creation_statements'),
    [[expect.stringContaining('IN ROLE "parcels_rw"')]],
  ],
  [
    'write-only-secret.ts',
    'the job cannot read the secret',
    WriteOnlySecret,
    access,
    ['parcels/data/carrier: update create'],
  ],
  [
    'mysql.ts',
    'users have rights in one database, and must use TLS',
    Mysql,
    values(role, 'creation_statements'),
    [[expect.stringContaining('REQUIRE SSL'), expect.stringContaining('ON `invoices`.* TO')]],
  ],
  [
    'redis.ts',
    'users can access keys with one prefix',
    Redis,
    values(role, 'creation_statements'),
    [[expect.stringContaining('"~cart:*"')]],
  ],
  [
    'password-policy.ts',
    'the user has passwords of the policy',
    PasswordRules,
    values('vault_database_secret_backend_static_role', 'credential_config'),
    [{ password_policy: 'parcels-alphanumeric' }],
  ],
  [
    'tls-certificates.ts',
    'the authority is limited to one domain',
    TlsCertificates,
    values('vault_pki_secret_backend_root_sign_intermediate', 'permitted_dns_domains'),
    [['parcels.internal']],
  ],
  [
    'acme-certificates.ts',
    'an account needs a key that only the web server can get',
    AcmeCertificates,
    access,
    ['parcels-web/roles/web/acme/new-eab: update'],
  ],
  [
    'offline-root-ca.ts',
    'the request is an output',
    OfflineRoot,
    (stack) => stack.outputs.map(({ address }) => address),
    ['output.csr-parcels-services-services-2026'],
  ],
  [
    'rotate-certificate-authority.ts',
    'only the new authority signs certificates',
    RotatedAuthority,
    (stack) =>
      stack
        .resources('vault_pki_secret_backend_issuer')
        .filter(({ config }) => String(config['usage']).includes('issuing-certificates'))
        .map(({ config }) => config['issuer_name']),
    ['services-2027'],
  ],
  [
    'envelope-encryption.ts',
    'the scanner gets data keys, and only the viewer decrypts them',
    EnvelopeEncryption,
    access,
    ['parcels-transit/datakey/plaintext/scans: update', 'parcels-transit/decrypt/scans: update'],
  ],
  ['re-encrypt-data.ts', 'the job cannot decrypt', ReEncryptData, access, ['parcels-transit/rewrap/addresses: update']],
  [
    'hmac-webhooks.ts',
    'the receiver cannot sign',
    HmacWebhooks,
    access,
    ['parcels-transit/hmac/webhooks: update', 'parcels-transit/verify/webhooks: update'],
  ],
  [
    'single-sign-on.ts',
    'Vault reads groups from the claim of the provider',
    SingleSignOn,
    values('vault_jwt_auth_backend_role', 'groups_claim'),
    ['roles'],
  ],
];

test.each(examples)('%s: %s, and no guardrail has a finding', (_file, _fact, Tenant, actual, expected) => {
  const { stacks } = synthesizeApp([environment!], (app) => {
    new TenantStack(app, environment!, 'parcels', Tenant);
  });
  expect(checkStacks(stacks).findings).toEqual([]);
  expect(actual(stacks[0]!)).toEqual(expected);
});

const gitops = { repository: 'https://git.acme.test/platform.git' };
const monitoring = { alertsPage: 'https://git.acme.test/alerts.md', routes: { warning: { slack: 'platform' } } };

test.each([
  ['Argo CD', { gitops }, ['argocd/repository', 'argocd/webhook']],
  ['receivers of alerts', { monitoring }, ['monitoring/alert-receivers']],
  ['neither', {}, []],
])('platform-secrets.ts fits an environment with %s', (_, settings, secrets) => {
  const project = smallProject({
    environments: [{ ...trial, ...settings, tenants: ['platform-secrets'] }],
    tenants: { 'platform-secrets': PlatformSecrets },
  });
  const { stacks } = synthesizeApp(project.environments, (app) => addStacks(app, project.environments[0]!, project));
  expect(checkStacks(stacks).findings).toEqual([]);
  const releases = stacks.find(({ part }) => part === 'tenant-platform-secrets')!.resources('helm_release');
  const copies = releases
    .flatMap(({ config }) => (load(texts(config['values'])[0]!) as { resources: KubernetesObject[] }).resources)
    .filter(({ kind }) => kind === 'ExternalSecret');
  expect(copies.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)).toEqual(secrets);
});

test('every example is tested, and in the contents list', () => {
  const folder = join(__dirname, '../examples');
  const files = readdirSync(folder).filter((file) => file.endsWith('.ts'));
  expect(examples.map(([file]) => file).sort()).toEqual(files.sort());
  const contents = readFileSync(join(folder, 'README.md'), 'utf8');
  expect(files.filter((file) => !contents.includes(`(${file})`))).toEqual([]);
});

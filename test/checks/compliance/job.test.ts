import { execFile } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type Declared, fingerprint } from '../../../constructs/compliance/declared';
import { local } from '../../../environments/local';
import { compliance } from '../../../toolkit/operate/doctor/checks/compliance';
import { runCheck } from '../../../toolkit/operate/doctor/doctor';
import { synthesizeAll } from '../../all-stacks';
import { checkContext } from '../../check-context';
import { metadata, vaultStub } from '../../cli/vault-stub';
import { parseEnvironment } from '../../example/project';
import { interpolate } from '../../servers/vault-config';

const stacks = synthesizeAll().stacks.filter(({ environment }) => environment.name === 'local');
const [configMap] = stacks.find(({ part }) => part === 'operations')!.resources('kubernetes_config_map_v1');
const files = configMap!.written!['data'] as Readonly<Record<string, string>>;
const policies = stacks.flatMap((stack) => stack.resources('vault_policy')).map(({ config }) => config);

const policy = 'path "shop/data/key" { capabilities = ["read"] }';
const tokens = { token_policies: ['shop'], token_ttl: 60, token_max_ttl: 600, token_period: 0 };
const declared: Declared = {
  environment: 'prod',
  policies: { shop: fingerprint(policy) },
  logins: { kubernetes: { shop: tokens } },
  rotationDays: { 'shop/metadata/key': 30, 'shop/metadata/without-value': 30 },
};

const keys = (...keys: readonly unknown[]) => ({ data: { keys } });
const mount = (type: string, max_lease_ttl = 0) => ({ type, config: { default_lease_ttl: 0, max_lease_ttl } });
const mounts = (more: object) => ({ data: { 'token/': mount('token'), 'kubernetes/': mount('kubernetes'), ...more } });
const devices = (options: object) => ({ data: { a: { options: { file_path: 'stdout' } }, b: { options } } });
const listener = (config: object) => ({ data: { listeners: [{ config: { address: ':8200', ...config } }] } });
const healthy = {
  'auth/kubernetes/login': { auth: { client_token: 'token-of-the-job' } },
  'sys/seal-status': { type: 'awskms' },
  'sys/audit': devices({ file_path: '/audit.log' }),
  'sys/config/state/sanitized': listener({ tls_min_version: 'tls12' }),
  'sys/policies/acl?list=true': keys('default', 'root', 'shop'),
  'sys/policies/acl/shop': { data: { policy } },
  'sys/auth': mounts({}),
  'auth/kubernetes/role?list=true': keys('shop'),
  'auth/kubernetes/role/shop': { data: tokens },
  'shop/metadata/key': metadata({}, 29),
  'shop/metadata/without-value': metadata({}),
};

/** Runs the files of the ConfigMap, as the pod does. @param replies Of Vault, by path. */
async function runJob(replies: Readonly<Record<string, object>>) {
  const folder = mkdtempSync(join(tmpdir(), 'compliance-'));
  for (const [name, text] of Object.entries({ ...files, token: 'jwt', 'expected.json': JSON.stringify(declared) })) {
    writeFileSync(
      join(folder, name),
      interpolate(text, () => 'Terraform has replaced this'),
    );
  }
  const stub = await vaultStub(({ line }) => replies[line.split(' ')[1]!]);
  const env = { VAULT_ADDR: stub.address, TOKEN_FILE: join(folder, 'token') };
  const { code = 0, stdout } = await promisify(execFile)(process.execPath, [join(folder, 'job.js')], { env }).catch(
    (error) => error,
  );
  await stub.stop();
  return { code, stdout };
}

test('the job passes if Vault is as the program says, and prints no token', async () => {
  const { code, stdout } = await runJob(healthy);
  expect(stdout.match(/^ok /gm)).toHaveLength(9);
  expect(stdout).not.toContain('token-of-the-job');
  expect(code).toBe(0);
});

test.each<[string, string, object]>([
  ['the seal is shamir', 'sys/seal-status', { type: 'shamir' }],
  ['only one audit sink', 'sys/audit', devices({ file_path: 'discard' })],
  ['logs secrets in clear text', 'sys/audit', devices({ file_path: '/audit.log', log_raw: 'true' })],
  [':8200 accepts tls11', 'sys/config/state/sanitized', listener({ tls_min_version: 'tls11' })],
  [':8200 has no TLS', 'sys/config/state/sanitized', listener({ tls_disable: 1 })],
  [
    'generate-root needs no login',
    'sys/config/state/sanitized',
    { data: { listeners: [], enable_unauthenticated_access: ['generate-root'] } },
  ],
  ['constructor is not in the program', 'sys/policies/acl?list=true', keys('shop', 'constructor')],
  ['shop is missing', 'sys/policies/acl?list=true', keys('default')],
  ['shop has other rules', 'sys/policies/acl/shop', { data: { policy: policy.replace('key', '*') } }],
  ['auth/userpass is not in the program', 'sys/auth', mounts({ 'userpass/': mount('userpass') })],
  ['auth/token allows tokens for 86401 s', 'sys/auth', mounts({ 'token/': mount('token', 86_401) })],
  ['auth/token/roles/mine is not in the program', 'auth/token/roles?list=true', keys('mine')],
  ['has token_period 60 instead of 0', 'auth/kubernetes/role/shop', { data: { ...tokens, token_period: 60 } }],
  ['has token_policies ["admin"]', 'auth/kubernetes/role/shop', { data: { ...tokens, token_policies: ['admin'] } }],
  ['shop/key is 31 days old', 'shop/metadata/key', metadata({}, 31)],
  ['sys/audit: 403', 'sys/audit', { status: 403 }],
  ['auth/kubernetes/login: 503', 'auth/kubernetes/login', { status: 503 }],
])('the job fails and reports: %s', async (text, path, reply) => {
  expect(await runJob({ ...healthy, [path]: reply })).toEqual({ code: 1, stdout: expect.stringContaining(text) });
});

test('the job expects the policies and roles that the stacks write', () => {
  const expected: Declared = JSON.parse(files['expected.json']!);
  expect(expected.policies).toEqual(
    Object.fromEntries(policies.map(({ name, policy }) => [name, fingerprint(String(policy))])),
  );
  expect(expected.logins['aws']!['break-glass']).toMatchObject({ token_ttl: 900, token_policies: ['break-glass'] });
  // A reference would make the stack read the state of a tenant.
  expect(files['expected.json']).not.toContain('${');
});

test('doctor compares policies also in an environment without the job', async () => {
  const others = policies.filter(({ name }) => name !== 'compliance-check');
  const stub = await vaultStub(({ line }) =>
    line.endsWith('list=true')
      ? keys(...others.map(({ name }) => name))
      : { data: others.find(({ name }) => line.endsWith(`/${name}`)) ?? {} },
  );
  const environment = parseEnvironment({ ...local, compliance: false });
  const context = checkContext({
    environment,
    stacks: [],
    variables: { VAULT_ADDR: stub.address, VAULT_TOKEN: 'a' },
    now: new Date(),
  });
  const finding = await runCheck(compliance.find(({ id }) => id === 'policies')!, context).finally(stub.stop);
  expect(finding).toMatchObject({ verdict: 'ok', found: `${others.length} as in the program` });
});

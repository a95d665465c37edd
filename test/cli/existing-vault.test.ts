// Real Terraform, Vault and its provider. Each test continues with the Vault of the one before.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Construct } from 'constructs';
import { adopt } from '../../constructs/vault/adopt';
import { KvEngine } from '../../constructs/vault/engines/kv-engine';
import { random } from '../../constructs/vault/engines/kv-field';
import { Workload } from '../../constructs/vault/workload';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import type { ResourceChange } from '../../toolkit/clients/terraform';
import { vaultClient } from '../../toolkit/clients/vault-connection';
import { findLogin } from '../../toolkit/deploy/init/login';
import { existingVault } from '../../toolkit/deploy/preflight/checks/existing-vault';
import { findWaiting, seedWaiting } from '../../toolkit/deploy/seed/seed';
import { seedablesOf } from '../../toolkit/deploy/seed/seedables';
import { Identity } from '../../toolkit/identity';
import { checks, runCheck } from '../../toolkit/operate/doctor/doctor';
import { mendedBy } from '../../toolkit/review/plan/planned-stack';
import { installProvider, requirements, terraform } from '../changes/lab/terraform';
import { checkContext } from '../check-context';
import { testUnless } from '../conditions';
import { targetOf } from '../context';
import { hosted, synthesizeOnly } from '../existing-platform';
import { type AwsAnswers, awsStub } from '../servers/aws-stub';
import { startDevVault, withoutVault } from '../servers/dev-vault';
import { runProgram } from './run-program';
import { useAws } from './use-aws';

class Billing extends Construct {
  constructor(scope: Construct) {
    super(scope, 'billing');
    const secret = new KvEngine(this, 'kv', { path: 'billing' }).secret('api', { fields: { key: random(32) } });
    secret.grantRead(new Workload(this, 'billing-api', { namespace: 'billing', serviceAccount: 'api' }));
  }
}

class Orders extends Construct {
  constructor(scope: Construct) {
    super(scope, 'orders');
    new KvEngine(this, 'kv', { path: 'orders' });
    adopt(this, ['sys/mounts/orders', 'orders/config']);
  }
}

const role = 'arn:aws:iam::444455556666:role/pipelines/runner';
const input = {
  ...hosted,
  existing: { vault: { ...hosted.existing.vault, kubernetesAuth: 'eks' } },
  logins: { roleArns: { 'ci-apply': [role] } },
  tenants: ['billing'],
};
const { environment, stacks } = synthesizeOnly(input, { billing: Billing });
const inside = ['vault', 'tenant-billing'].map((name) => stacks.find(({ part }) => part === name)!);

const withVault = testUnless(
  withoutVault ||
    (!process.env['STRONGROOM_PROVIDER_MIRROR'] && 'STRONGROOM_PROVIDER_MIRROR is not set') ||
    (spawnSync('terraform', ['-help']).error && 'terraform is not on PATH'),
);
const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
const caller = 'arn:aws:sts::444455556666:assumed-role/runner/job';
const identity = `<GetCallerIdentityResult><Account>444455556666</Account><Arn>${caller}</Arn><UserId>AROA:job</UserId></GetCallerIdentityResult>`;
const stateOf = ({ name }: SynthesizedStack) =>
  `GET /strongroom-hosted-state-444455556666/hosted/${name}/terraform.tfstate`;
const answers: Record<string, AwsAnswers[string]> = {
  GetCallerIdentity: {
    body: `<GetCallerIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/">${identity}</GetCallerIdentityResponse>`,
  },
  ...Object.fromEntries(
    inside.map((stack) => [stateOf(stack), { status: 404, body: '<Error><Code>NoSuchBucket</Code></Error>' }]),
  ),
};
let aws: Awaited<ReturnType<typeof awsStub>>;
let server: Awaited<ReturnType<typeof startDevVault>> | undefined;
let administrator: string;
beforeAll(async () => {
  aws = await awsStub(() => answers);
});
useAws(() => aws.url);
afterAll(async () => {
  await Promise.all([aws.stop(), server?.stop()]);
  rmSync(folder, { recursive: true });
});

const put = (path: string, body: object) => server!.root.expect('POST', path, { body, seconds: 60 });
const read = async (path: string) => (await server!.root.expect('GET', path, { seconds: 60 })).data;
const variablesOf = (token: string) => ({ VAULT_ADDR: server!.root.address, VAULT_TOKEN: token });

async function preflight() {
  const context = checkContext({ environment, stacks, variables: variablesOf(administrator), now: new Date() });
  const results = await Promise.all(existingVault.map((check) => runCheck(check, context, 600)));
  return results.flatMap(({ verdict, found }) => (verdict === 'ok' ? [] : found));
}

function attempt(command: 'plan' | 'apply', stack: SynthesizedStack, token: string) {
  const cwd = join(folder, stack.name);
  mkdirSync(cwd, { recursive: true });
  writeFileSync(join(cwd, 'main.tf.json'), JSON.stringify({ ...stack.json, terraform: requirements }));
  return terraform(command, cwd, { TF_VAR_vault_address: server!.root.address, VAULT_TOKEN: token });
}

async function run(command: 'plan' | 'apply', stack: SynthesizedStack, token: string) {
  const { errors, changes } = await attempt(command, stack, token);
  expect(errors).toEqual([]);
  if (command === 'apply')
    answers[stateOf(stack)] = { body: readFileSync(join(folder, stack.name, 'terraform.tfstate'), 'utf8') };
  return changes;
}

/** What the owner of the Vault has configured. */
const ofOwner = () =>
  Promise.all(
    [
      ...['sys/audit', 'sys/quotas/config', 'sys/quotas/rate-limit?list=true', 'sys/quotas/rate-limit/global'],
      ...['sys/config/auditing/request-headers', 'sys/policies/acl/default', 'sys/policies/acl/admin'],
      ...['sys/auth/aws/tune', 'auth/eks/config', 'secret/data/theirs'],
    ].map(read),
  );

withVault('preflight names what is taken and what is missing in an existing Vault', async () => {
  server = await startDevVault();
  await put('sys/audit/file', { type: 'file', options: { file_path: join(server.folder, 'audit.log') } });
  await put('sys/quotas/rate-limit/global', { rate: 9000 });
  await put('sys/auth/aws', { type: 'aws' });
  await put('secret/data/theirs', { data: { key: 'value' } });
  await put('sys/policies/acl/admin', {
    policy: 'path "*" { capabilities = ["create", "read", "update", "delete", "list", "sudo"] }',
  });
  administrator = (await put('auth/token/create', { policies: ['admin'] })).auth.client_token;
  await put('sys/policies/acl/ci-apply', { policy: '# Of another pipeline.' });
  await put('sys/mounts/billing', { type: 'kv' });
  expect(await preflight()).toEqual([
    'Vault has these already: mount billing, policy ci-apply',
    'auth/eks is not a Kubernetes auth method',
  ]);

  for (const path of ['sys/policies/acl/ci-apply', 'sys/mounts/billing'])
    await server.root.expect('DELETE', path, { seconds: 60 });
  await put('sys/auth/eks', { type: 'kubernetes' });
  await put('auth/eks/config', { kubernetes_host: 'https://127.0.0.1:1', disable_local_ca_jwt: true });
  expect(await preflight()).toEqual([]);
});

withVault(
  'an administrator applies vault, CI logs in and applies a tenant, and nothing of the owner changes',
  async () => {
    const before = await ofOwner();
    await installProvider(folder);
    await run('apply', inside[0]!, administrator);
    expect(await run('plan', inside[0]!, administrator)).toEqual([]);

    // Vault has no credentials for AWS. It only asks STS who has signed.
    await put('auth/strongroom-aws/config/client', { sts_endpoint: `${aws.url}/sts` });
    const login = findLogin(targetOf(environment), inside[0]!, caller);
    if ('reason' in login) throw new Error(login.reason);
    const { auth } = await put(login.path, { role: login.role, ...(await login.credentials()) });
    expect(auth.policies).toEqual(['ci-apply']);
    expect(await run('apply', inside[1]!, auth.client_token)).not.toEqual([]);
    expect(await run('plan', inside[1]!, auth.client_token)).toEqual([]);

    const { vault } = vaultClient({ stacks, identity: new Identity(variablesOf(administrator)) });
    const { waiting } = await findWaiting(vault, seedablesOf(stacks));
    expect(await seedWaiting(vault, waiting, new Map())).toMatchObject([{ path: 'billing/api', state: 'seeded' }]);
    expect(await read('auth/eks/role/billing-api')).toMatchObject({ token_policies: ['billing-api'] });
    expect(await ofOwner()).toEqual(before);
    expect(await preflight()).toEqual([]);
  },
);

const tokenOf = async (policy: string) => (await put('auth/token/create', { policies: [policy] })).auth.client_token;

withVault("CI has no access to the owner's secrets in KV 1, whatever their paths are", async () => {
  await put('sys/mounts/legacy', { type: 'kv' });
  const paths = ['config', 'config/db', 'keys/stripe', 'cert/www', 'metadata/a/b'].map((path) => `legacy/${path}`);
  for (const policy of ['ci-plan', 'ci-apply']) {
    const token = await tokenOf(policy);
    const { data } = await put('sys/capabilities', { token, paths: [...paths, 'billing/config'] });
    expect(paths.map((path) => `${path} ${data[path]}`)).toEqual(paths.map((path) => `${path} deny`));
    expect(data['billing/config']).toContain('read');
  }
});

withVault('a tenant that imports a mount is planned after the policy of CI covers it', async () => {
  await put('sys/mounts/orders', { type: 'kv', options: { version: '2' } });
  const next = synthesizeOnly(
    { ...input, tenants: ['billing', 'orders'] },
    { billing: Billing, orders: Orders },
  ).stacks;
  const [vault, orders] = ['vault', 'tenant-orders'].map((name) => next.find(({ part }) => part === name)!);
  const token = await tokenOf('ci-plan');
  const output = (await attempt('plan', orders!, token)).errors.map(({ message }) => message).join('\n');
  const updating = (name: string) => {
    const change = {
      type: 'vault_policy',
      change: { actions: ['update'], after: { name } },
    } as unknown as ResourceChange;
    return new Map([[vault!.name, { plan: { resource_changes: [change] } }]]);
  };
  expect(mendedBy(orders!, updating('ci-plan'), output)).toEqual([vault!.name]);
  expect(mendedBy(orders!, updating('admin'), output)).toEqual([]);
  expect(mendedBy(inside[1]!, updating('ci-plan'), output)).toEqual([]);

  await run('apply', vault!, await tokenOf('ci-apply'));
  expect(await run('plan', orders!, token)).not.toEqual([]);
});

test('clients use the namespace of the environment', () => {
  const atHcp = synthesizeOnly({ ...hosted, existing: { vault: { ...hosted.existing.vault, namespace: 'admin' } } });
  expect(
    [stacks, atHcp.stacks].map((own) => vaultClient({ stacks: own, identity: new Identity({}) }).vault.namespace),
  ).toEqual(['', 'admin/']);
});

test('doctor skips the checks of servers and of the cluster, with the reason', async () => {
  const context = checkContext({ environment, stacks, variables: {}, now: new Date() });
  const others = checks.filter(({ id }) => !['account', 'state', 'vault'].includes(id));
  const results = await Promise.all(others.map((check) => runCheck(check, context)));
  expect(new Set(results.map(({ verdict, found }) => `${verdict} ${found}`))).toEqual(
    new Set(['ok skipped: the existing Vault belongs to its owner', 'ok skipped: the environment has no cluster']),
  );
});

test('commands for the servers refuse, and verify lets a pipeline pass', async () => {
  const project = join(folder, 'project');
  mkdirSync(project);
  const config = { organization: { owner: 'infra' }, environments: [hosted] };
  writeFileSync(join(project, 'strongroom.config.ts'), `export default ${JSON.stringify(config)};`);
  const cwd = process.cwd();
  process.chdir(project);
  try {
    for (const command of [
      'init',
      'roll',
      'resize',
      'snapshot save',
      'snapshot list',
      'root cancel',
      'recovery rotate',
    ]) {
      const { status, stderr } = await runProgram([...command.split(' '), 'hosted']);
      expect([command, status, stderr]).toEqual([
        command,
        1,
        expect.stringContaining("'hosted' uses the existing Vault at https://vault.acme.test:8200. It"),
      ]);
    }
    expect(await runProgram(['verify', 'hosted'])).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('skipped'),
    });
  } finally {
    process.chdir(cwd);
  }
});

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fakeTerraform } from '../../../cli/fake-terraform';
import { runProgram, SECRET } from '../../../cli/run-program';
import { type Reply, vaultStub } from '../../../cli/vault-stub';
import { restoreAfterEach } from '../../../conditions';
import { awsStub } from '../../../servers/aws-stub';
import { HEALTH } from './fake-vault';

restoreAfterEach();

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
const terraform = fakeTerraform(folder);
const LOCK = '/strongroom-local-state-123456789012/local/local-vault/terraform.tfstate.tflock';
const ROOT = `hvs.${SECRET}`;
let vault: Awaited<ReturnType<typeof vaultStub>>;
let aws: Awaited<ReturnType<typeof awsStub>>;
/** Valid tokens: the one of the tested login is revoked first, and then the root token. */
let tokens: number;
let account: string;
/** Roles of the AWS auth method after the apply. */
let roles: readonly string[];
let lock: { readonly status?: number };
/** Responses of identity providers, by URL. */
let discovery: (issuer: string) => Response;
beforeAll(async () => {
  const login = { client_token: `hvs.${SECRET}-2`, policies: ['ci-apply'] };
  const replies: Readonly<Record<string, () => Reply>> = {
    [HEALTH]: () => Object.assign({ data: {} }, { version: '2.0.4' }),
    'GET auth/token/lookup-self': () =>
      tokens > 0 ? { data: { accessor: 'a1', policies: ['root'] } } : { status: 403, error: 'permission denied' },
    'GET auth/token/accessors?list=true': () => ({ data: { keys: ['a1'] } }),
    'POST auth/token/lookup-accessor': () => ({ data: { policies: ['root'] } }),
    'GET sys/auth': () => ({ data: { 'token/': {}, 'aws/': {} } }),
    'GET auth/aws/role?list=true': () => ({ data: { keys: roles } }),
    'POST auth/aws/login': () => Object.assign({ data: {} }, { auth: login }),
    'POST auth/token/revoke-self': () => {
      tokens--;
      return {};
    },
  };
  vault = await vaultStub(({ line }) => replies[line]?.());
  const Arn = 'arn:aws:sts::123456789012:assumed-role/break-glass/me';
  aws = await awsStub(() => {
    const identity = `<Account>${account}</Account><Arn>${Arn}</Arn>`;
    const result = `<GetCallerIdentityResult>${identity}</GetCallerIdentityResult>`;
    return {
      GetCallerIdentity: { body: `<GetCallerIdentityResponse>${result}</GetCallerIdentityResponse>` },
      [`PUT ${LOCK}`]: lock,
      [`DELETE ${LOCK}`]: {},
    };
  });
});
afterAll(async () => {
  await vault.stop();
  await aws.stop();
  rmSync(folder, { recursive: true });
});
beforeEach(() => {
  tokens = 2;
  account = '123456789012';
  roles = ['ci-apply'];
  lock = {};
  discovery = (issuer) => Response.json({ issuer });
  jest
    .spyOn(globalThis, 'fetch')
    .mockImplementation(async (url: string) => discovery(url.replace('/.well-known/openid-configuration', '')));
  fakeTerraform(folder);
  const [address, begunAt] = [vault.address, 'once'];
  const record = { environment: 'local', address, vaultVersion: '2.0.4', threshold: 3, begunAt, shares: [] };
  writeFileSync(join(folder, 'record.json'), JSON.stringify(record));
  writeFileSync('vault-ca.test.crt', '-----BEGIN CERTIFICATE-----');
});
afterEach(() => {
  rmSync('vault-ca.test.crt');
});

/** Continues a ceremony after its shares were stored, with a root token that the holders generated. */
const init = (...options: readonly string[]) =>
  runProgram(
    ['init', 'local', '--record', join(folder, 'record.json'), ...options],
    {
      CDKTF_OUTDIR: join(folder, 'cdktf.out'),
      PATH: `${folder}:${process.env['PATH']}`,
      AWS_ENDPOINT_URL: aws.url,
      AWS_ACCESS_KEY_ID: SECRET,
      AWS_SECRET_ACCESS_KEY: SECRET,
      TF_CLI_ARGS_apply: '-destroy',
      TF_CLI_CONFIG_FILE: '/terraformrc',
      TF_LOG: 'TRACE',
      TF_VAR_kept: 'kept',
      VAULT_ADDR: vault.address,
      VAULT_CACERT: 'vault-ca.test.crt',
      VAULT_NAMESPACE: 'elsewhere',
      VAULT_SKIP_VERIFY: 'true',
      VAULT_TOKEN: ROOT,
    },
    '',
  );
const patience = 120_000;

test(
  'terraform apply gets the root token, the address and the CA of Vault, and no other settings of the caller',
  async () => {
    expect(await init()).toMatchObject({ status: 0, stdout: expect.stringContaining('Tested login: ci-apply') });
    const [first, apply, ...others] = terraform.calls();
    expect(others).toEqual([]);
    expect([first?.args[0], first?.env['VAULT_TOKEN'], apply?.args[0]]).toEqual(['init', undefined, 'apply']);
    const passed = Object.entries(apply!.env).filter(
      ([name]) => /^(TF|VAULT)_/.test(name) && !name.startsWith('TF_PLUGIN_CACHE_'),
    );
    expect(Object.fromEntries(passed)).toEqual({
      TF_CLI_CONFIG_FILE: join(folder, 'logs/terraformrc'),
      TF_IN_AUTOMATION: '1',
      TF_VAR_kept: 'kept',
      TF_VAR_vault_address: vault.address,
      VAULT_CACERT: resolve('vault-ca.test.crt'),
      VAULT_TOKEN: ROOT,
    });
  },
  patience,
);

test(
  'a dry run checks Vault and Terraform without a token, and reports as JSON',
  async () => {
    const before = vault.requests.length;
    const { status, stdout } = await init('--dry-run', '--json');
    expect(JSON.parse(stdout)).toMatchObject({ phase: 'begun', steps: { revoke: expect.any(String) }, holders: [] });
    expect(terraform.calls().map(({ args }) => args[0])).toEqual(['init']);
    expect(vault.requests.slice(before).map(({ line }) => line)).toEqual([HEALTH]);
    expect(status).toBe(0);
  },
  patience,
);

test(
  'a login to another AWS account is refused before anything changes',
  async () => {
    account = '111122223333';
    expect(await init()).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('local: log in to AWS account 123456789012. You are logged in to 111122223333.'),
    });
    expect(terraform.calls()).toEqual([]);
  },
  patience,
);

test(
  'Vault gets no configuration if the state cannot be locked, or an identity provider does not answer',
  async () => {
    lock = { status: 403 };
    expect(await init()).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('Cannot lock the state of local-vault: access denied.'),
    });
    discovery = () => new Response('', { status: 404 });
    expect(await init()).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(
        /Vault would refuse these identity providers: https:\S+ answers with 404 at https:/,
      ),
    });
    expect(terraform.calls().map(({ args }) => args[0])).toEqual(['init']);
  },
  patience,
);

test(
  'the ceremony ends with an error that names what the apply was not meant to leave in Vault',
  async () => {
    roles = ['ci-apply', 'mine'];
    const { status, stderr, stdout } = await init();
    expect([status, stderr]).toEqual([
      1,
      expect.stringMatching(/what its stack does not declare[^\n]*\n- auth\/aws\/role\/mine\n$/),
    ]);
    expect(stdout).toContain('Its root token was revoked');
  },
  patience,
);

test.each(['init', 'bootstrap'])(
  '%s refuses example values before anything else, and says where they are',
  async (command) => {
    const { status, stderr } = await runProgram([command, 'dev'], {});
    expect(status).toBe(1);
    expect(stderr).toContain("dev: account: '333344445555' is an example. Write the ID of your AWS account.");
    expect(stderr).toContain("organization: oidc.discoveryUrl: 'https://login.strongroom.example' is an example.");
  },
  patience,
);

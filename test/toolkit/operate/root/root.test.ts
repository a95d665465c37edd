import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runProgram, SECRET } from '../../../cli/run-program';
import { type Reply, vaultStub } from '../../../cli/vault-stub';
import { HEALTH } from '../../deploy/init/fake-vault';

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
const TOKEN = `hvs.${'T'.repeat(24)}`;
const OTP = 'o'.repeat(TOKEN.length);
const encodedToken = Buffer.from([...TOKEN].map((letter) => letter.charCodeAt(0) ^ 'o'.charCodeAt(0)));
const share = 'a1'.repeat(33);
let vault: Awaited<ReturnType<typeof vaultStub>>;
/** Whether the attempt is still in progress when this process looks at it. */
let inProgress: boolean;
beforeAll(async () => {
  let started = false;
  let isValid = true;
  const answer = (body: object): Reply => Object.assign({ data: {} }, body);
  const replies: Readonly<Record<string, () => Reply>> = {
    [HEALTH]: () => ({}),
    'GET sys/generate-root/attempt': () => answer({ started, nonce: 'n', progress: 0, required: 1 }),
    'PUT sys/generate-root/attempt': () => {
      started = inProgress;
      return answer({ nonce: 'n', otp: OTP, required: 1 });
    },
    'PUT sys/generate-root/update': () =>
      answer({ progress: 1, required: 1, complete: true, encoded_token: encodedToken.toString('base64') }),
    'GET auth/token/lookup-self': () =>
      isValid ? { data: { accessor: 'a1', policies: ['root'] } } : { status: 403, error: 'permission denied' },
    'POST auth/token/revoke-self': () => {
      isValid = false;
      return {};
    },
  };
  vault = await vaultStub(({ line }) => replies[line]?.());
});
afterAll(async () => {
  await vault.stop();
  rmSync(folder, { recursive: true });
});

const generate = (command: readonly string[], input = '') =>
  runProgram(
    ['root', 'generate', 'dev', '--', ...command],
    { CDKTF_OUTDIR: join(folder, 'cdktf.out'), VAULT_ADDR: vault.address, VAULT_TOKEN: `hvs.${SECRET}` },
    input,
  );
const patience = 120_000;

test(
  'a missing program is reported before any holder gives a share',
  async () => {
    expect(await generate(['vualt'])).toMatchObject({ status: 1, stderr: "There is no program 'vualt' on PATH.\n" });
    expect(await generate(['./vualt'])).toMatchObject({ status: 1, stderr: "'./vualt' is not a program.\n" });
    expect((await generate([])).stderr).toMatch(/^The command that needs the root token is missing: /);
    expect(vault.requests).toEqual([]);
  },
  patience,
);

test(
  'if the input ends, the error says that there may be a valid root token',
  async () => {
    inProgress = false;
    const { status, stderr } = await generate(['true']);
    expect(stderr).toContain(
      'If the last share was given, there is a valid one that nobody has: npx strongroom doctor dev finds it.',
    );
    expect(stderr).not.toContain('The input ended');
    expect(status).toBe(1);
  },
  patience,
);

test(
  'the command gets the root token in VAULT_TOKEN, and the token is revoked when the command ends',
  async () => {
    inProgress = true;
    // With this configuration, Terraform installs no provider that only a state names.
    const configured =
      "require('node:fs').readFileSync(process.env.TF_CLI_CONFIG_FILE, 'utf8').includes('hashicorp/vault')";
    const script = `process.exit(${configured} && process.env.VAULT_TOKEN === '${TOKEN}' ? 7 : 1)`;
    const { status, stderr, stdout } = await generate([process.execPath, '-e', script], `${share}\n`);
    expect(status).toBe(7);
    expect(stderr).toMatch(/with the accessor a1\..*\nThe root token is revoked\.\n$/);
    for (const secret of [TOKEN, share]) expect(stdout + stderr).not.toContain(secret);
    const [revocation, lookup] = vault.requests.slice(-2).map(({ line }) => line);
    expect([revocation, lookup]).toEqual(['POST auth/token/revoke-self', 'GET auth/token/lookup-self']);
  },
  patience,
);

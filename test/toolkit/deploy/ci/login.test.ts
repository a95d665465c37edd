import type { Server } from 'node:http';
import { text } from 'node:stream/consumers';
import { listen } from '../../../../region/listen';
// Loading the program takes longer than a test may.
import '../../../../toolkit/deploy/ci/login';
import { runProgram, SECRET } from '../../../cli/run-program';
import { type Reply, type Request, vaultStub } from '../../../cli/vault-stub';

/** The end-to-end run logs in to AWS with signed tokens, which trust policies accept or refuse. */

const session = `<Credentials><AccessKeyId>session</AccessKeyId><SecretAccessKey>${SECRET}</SecretAccessKey><SessionToken>${SECRET}</SessionToken></Credentials>`;
const caller =
  '<Account>123456789012</Account><Arn>arn:aws:sts::123456789012:assumed-role/strongroom-local-ci-plan/plan</Arn>';
let github: Server;
let url: string;
const roles: string[] = [];

beforeAll(async () => {
  ({ server: github, url } = await listen());
  github.on('request', async (request, response) => {
    const form = new URLSearchParams(await text(request));
    const action = form.get('Action');
    if (!action) {
      const audience = new URL(request.url!, url).searchParams.get('audience');
      return response.end(JSON.stringify({ value: `job for ${audience}` }));
    }
    if (action === 'AssumeRoleWithWebIdentity') roles.push(`${form.get('WebIdentityToken')}: ${form.get('RoleArn')}`);
    const result = action === 'GetCallerIdentity' ? caller : session;
    return response.end(`<${action}Response><${action}Result>${result}</${action}Result></${action}Response>`);
  });
});
afterAll(() => void github.close());

/** Runs a shell command with the logins of the job that plans. @param vault Its answers. */
async function login(command: string, vault: (request: Request) => Reply | undefined) {
  const { address, requests, stop } = await vaultStub(vault);
  const variables = {
    ACTIONS_ID_TOKEN_REQUEST_URL: `${url}/token?job=1`,
    ACTIONS_ID_TOKEN_REQUEST_TOKEN: 'of-the-job',
    AWS_ENDPOINT_URL: url,
    AWS_ACCESS_KEY_ID: '',
    AWS_SECRET_ACCESS_KEY: '',
    AWS_SESSION_TOKEN: '',
    VAULT_ADDR: address,
    VAULT_TOKEN: '',
  };
  const result = await runProgram(['ci', 'login', 'local', 'plan', '--', 'sh', '-c', command], variables);
  await stop();
  return { ...result, requests };
}

test('the command gets both logins, and the token of Vault is revoked when it ends', async () => {
  const reply = ({ line }: Request): Reply =>
    line.startsWith('GET sys/health') ? {} : ({ auth: { client_token: SECRET } } as Reply);
  const command = `test "$VAULT_TOKEN" = ${SECRET} && test "$AWS_ACCESS_KEY_ID" = session && exit 7`;
  const { status, requests } = await login(command, reply);
  expect(status).toBe(7);
  expect(roles).toEqual(['job for sts.amazonaws.com: arn:aws:iam::123456789012:role/strongroom-local-ci-plan']);
  expect(requests.slice(1)).toEqual([
    { line: 'POST auth/github/login', body: { role: 'ci-plan', jwt: 'job for strongroom-local' } },
    { line: 'POST auth/token/revoke-self', body: undefined },
  ]);
});

test('before Vault is initialized, the command gets the login to AWS only', async () => {
  const { status, stderr } = await login('test -z "$VAULT_TOKEN"', () => ({ status: 501 }));
  expect(status).toBe(0);
  expect(stderr).toContain('is not initialized, so the command gets no token for it');
});

test('a missing command is one sentence', async () => {
  const { status, stderr } = await runProgram(['ci', 'login', 'dev', 'plan']);
  expect(status).toBe(1);
  expect(stderr).toContain('The command is missing: npx strongroom ci login dev plan -- <command>');
});

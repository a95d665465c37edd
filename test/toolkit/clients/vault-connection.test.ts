import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { SynthesizedStack } from '../../../synth/synthesized-stack';
import {
  connectToVault,
  vaultClient,
  vaultVariables,
  withStoredToken,
} from '../../../toolkit/clients/vault-connection';
import { Identity, type Variables } from '../../../toolkit/identity';
import { type Reply, vaultStub } from '../../cli/vault-stub';

const HEALTH = 'GET sys/health?standbyok=true&perfstandbyok=true';
const SELF = 'GET auth/token/lookup-self';
let stub: Awaited<ReturnType<typeof vaultStub>>;
let replies: Readonly<Record<string, Reply>>;
beforeAll(async () => {
  stub = await vaultStub(({ line }) => replies[line]);
});
beforeEach(() => {
  replies = { [HEALTH]: {}, [SELF]: {} };
});
afterAll(() => stub.stop());

const stacks = (address: string) => [
  new SynthesizedStack(
    {
      name: 'dev-vault',
      environment: { name: 'dev', account: '111122223333', disposable: false, production: false },
      dependencies: [],
      directory: '',
    },
    { provider: { vault: [{ address: '${var.vault_address}' }] }, variable: { vault_address: { default: address } } },
  ),
];
const connect = (stacks: SynthesizedStack[], variables: Variables) =>
  connectToVault({ stacks, identity: new Identity(variables) });
const connecting = (variables: Variables) =>
  connect(stacks(stub.address), { VAULT_TOKEN: 'hvs.known-to-nobody', ...variables });

test('the address of Vault comes from the stacks, unless VAULT_ADDR is set', async () => {
  expect((await connecting({})).address).toBe(stub.address);
  expect((await connecting({ VAULT_ADDR: '' })).address).toBe(stub.address);
  const { address } = await connect(stacks('https://vault.example:8200'), {
    VAULT_ADDR: `${stub.address}/`,
    VAULT_TOKEN: 'hvs.known-to-nobody',
  });
  expect(address).toBe(stub.address);
});

test.each<[Variables, string]>([
  [{ VAULT_TOKEN: 'hvs.known-to-nobody\n' }, 'VAULT_TOKEN has a space, a line break or another invalid character'],
  [{ VAULT_TOKEN: '' }, 'and put the token into VAULT_TOKEN.'],
  [{ VAULT_ADDR: 'http://vault.example:8200' }, "VAULT_ADDR: 'http://vault.example:8200' is not allowed. Use https://"],
  [{ VAULT_ADDR: 'http://127.0.0.1.example:8200' }, 'Plain HTTP is allowed for this machine only.'],
  [{ VAULT_ADDR: 'vault' }, "VAULT_ADDR: 'vault' is not allowed."],
  [{ VAULT_CACERT: '/no/such/file' }, "VAULT_CACERT: '/no/such/file' has no certificate."],
  [{ VAULT_CAPATH: '/no/such/folder' }, "VAULT_CAPATH: '/no/such/folder' has no certificate."],
  [{ VAULT_CACERT_BYTES: 'ca.pem' }, 'VAULT_CACERT_BYTES has no certificate.'],
  [{ VAULT_CLIENT_CERT: '/no/such/file' }, 'are not a certificate and its key.'],
  [{ VAULT_CACERT: __dirname }, 'has no certificate.'],
  [{ VAULT_CACERT: __filename }, 'has no certificate.'],
  [{ VAULT_ADDR: 'http://127.0.0.1:1' }, 'Vault does not answer at http://127.0.0.1:1 (ECONNREFUSED)'],
])('%j is refused', async (variables, message) => {
  await expect(connecting(variables)).rejects.toThrow(message);
  await expect(connecting(variables)).rejects.not.toThrow('known-to-nobody');
});

test.each([
  [501, 'is not initialized.'],
  [503, 'is sealed.'],
])('a Vault with the health status %d is refused', async (status, message) => {
  replies = { [HEALTH]: { status } };
  await expect(connecting({})).rejects.toThrow(`Vault at ${stub.address} ${message}`);
});

test('an invalid token is reported before any other request', async () => {
  replies = {
    [HEALTH]: {},
    [SELF]: { status: 403, error: '2 errors occurred:\n\t* permission denied\n\t* invalid token' },
  };
  await expect(connecting({})).rejects.toThrow(
    'refuses the token in VAULT_TOKEN: it is invalid or expired. Log in again.',
  );
});

test('a token without permission to look itself up is accepted', async () => {
  replies = { [HEALTH]: {}, [SELF]: { status: 403, error: '1 error occurred:\n\t* permission denied' } };
  await expect(connecting({})).resolves.toMatchObject({ address: stub.address });
});

describe('the token that vault login stored', () => {
  const stored = (content: string, variables: Variables = {}) => {
    const HOME = mkdtempSync(join(tmpdir(), 'home-'));
    writeFileSync(join(HOME, '.vault-token'), content);
    return { identity: new Identity({ HOME, ...variables }), stacks: stacks(stub.address) };
  };

  test('is used if Vault accepts it, unless VAULT_TOKEN is set', async () => {
    expect((await connectToVault(stored('hvs.stored\n'))).vault.hasToken).toBe(true);
    expect((await withStoredToken(stored('hvs.stored\n'))).variables['VAULT_TOKEN']).toBe('hvs.stored');
    const both = stored('hvs.stored', { VAULT_TOKEN: 'hvs.given' });
    expect(await withStoredToken(both)).toBe(both.identity);
  });

  test('is named if it is needed, and expired', async () => {
    replies = { [HEALTH]: {}, [SELF]: { status: 403, error: 'invalid token' } };
    await expect(connectToVault(stored('hvs.old'))).rejects.toThrow('refuses the token in ~/.vault-token');
  });

  test.each<[string, string, Reply, Variables]>([
    ['Vault refuses it', 'hvs.old', { status: 403, error: 'permission denied' }, {}],
    ['Vault is sealed', 'hvs.old', { status: 503 }, {}],
    ['Vault throttles', 'hvs.old', { status: 429 }, {}],
    ['the CA does not exist yet', 'hvs.old', {}, { VAULT_CACERT: '/no/such/file' }],
    ['the file has more than a token', 'two words', {}, {}],
  ])('is ignored where a token is optional, if %s', async (_, content, reply, variables) => {
    replies = { [SELF]: reply };
    const target = stored(content, variables);
    expect(await withStoredToken(target)).toBe(target.identity);
    expect(vaultClient(stored(content)).vault.hasToken).toBe(false);
  });
});

test('Terraform gets the TLS variables with absolute paths, and without VAULT_SKIP_VERIFY', () => {
  const texts = { VAULT_CACERT_BYTES: 'pem', VAULT_TLS_SERVER_NAME: 'vault.example' };
  const paths = (path: string) => ({
    VAULT_CACERT: path,
    VAULT_CAPATH: path,
    VAULT_CLIENT_CERT: path,
    VAULT_CLIENT_KEY: path,
  });
  const identity = new Identity({ ...texts, ...paths('tls'), VAULT_SKIP_VERIFY: 'true', VAULT_TOKEN: 'hvs.given' });
  expect(vaultVariables(identity)).toEqual({ ...texts, ...paths(resolve('tls')) });
});

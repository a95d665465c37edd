import { type Answer, type CallOptions, type Method, VaultClient } from '../../../../toolkit/clients/vault';
import {
  lookUpAccessor,
  lookUpSelf,
  RootGeneration,
  revokeAllRootTokens,
  revokeRootToken,
} from '../../../../toolkit/operate/root/root-token';
import { generatesRoot, ShareAttempt, verifiesNewShares } from '../../../../toolkit/operate/root/share-attempt';
import { type Reply, vaultStub } from '../../../cli/vault-stub';

const OTP = 'o'.repeat(28);
const TOKEN = `hvs.${'T'.repeat(24)}`;
const share = (digit: string) => digit.repeat(66);
const NEEDED = 2;

/** The endpoints that generate root tokens, with the errors of Vault. The end-to-end run tests with a real Vault. */
class FakeVault extends VaultClient {
  attempt?: { readonly nonce: string; shares: string[] };
  requiresLogin = false;
  readonly requests: string[] = [];
  private attempts = 0;

  constructor() {
    super('http://127.0.0.1:0');
  }

  override async call(method: Method, path: string, { body }: CallOptions = {}): Promise<Answer> {
    this.requests.push(`${method} ${path}`);
    const refuse = (status: number, error: string) => ({ status, body: { errors: [error] } });
    const answer = (more: object = {}) => ({
      status: 200,
      body: {
        started: this.attempt !== undefined,
        nonce: this.attempt?.nonce ?? '',
        progress: this.attempt?.shares.length ?? 0,
        required: NEEDED,
        ...more,
      },
    });
    if (this.requiresLogin) return refuse(403, 'permission denied');
    switch (`${method} ${path}`) {
      case 'GET sys/generate-root/attempt':
        return answer();
      case 'PUT sys/generate-root/attempt':
        this.attempts += 1;
        this.attempt = { nonce: `nonce-${this.attempts}`, shares: [] };
        return answer({ otp: OTP });
      case 'DELETE sys/generate-root/attempt':
        delete this.attempt;
        return { status: 204, body: {} };
      case 'PUT sys/generate-root/update':
        return this.update(body as { readonly key: string; readonly nonce: string }, refuse, answer);
    }
    return refuse(404, 'no handler');
  }

  private update(
    { key, nonce }: { readonly key: string; readonly nonce: string },
    refuse: (status: number, error: string) => Answer,
    answer: (more: object) => Answer,
  ): Answer {
    if (!this.attempt) return refuse(400, 'no root generation in progress');
    if (this.attempt.nonce !== nonce)
      return refuse(
        400,
        `incorrect nonce supplied; nonce for this root generation operation is "${this.attempt.nonce}"`,
      );
    if (this.attempt.shares.includes(key))
      return refuse(400, 'given key has already been provided during this generation operation');
    this.attempt.shares.push(key);
    if (this.attempt.shares.length < NEEDED) return answer({});
    const wrong = this.attempt.shares.includes(share('f'));
    this.attempt.shares = [];
    if (wrong) return refuse(400, 'root generation aborted: unable to authenticate: invalid key: recovery key');
    delete this.attempt;
    return answer({ progress: NEEDED, complete: true, encoded_token: encode(TOKEN) });
  }
}

const encode = (token: string) =>
  Buffer.from([...token].map((letter, index) => letter.charCodeAt(0) ^ OTP.charCodeAt(index))).toString('base64');

let vault: FakeVault;
beforeEach(() => {
  vault = new FakeVault();
});

test('the last share sets the token of the process that started the attempt', async () => {
  const generation = await RootGeneration.begin(vault);
  expect(await generation.give(share('1'))).toEqual({ given: 1, needed: 2 });
  expect(generation.token).toBeUndefined();
  await generation.give(` ${share('2')}\n`);
  expect(generation.token).toBe(TOKEN);
});

test('a holder who gives the last share elsewhere gets an encoded token, which only the first process can decode', async () => {
  const generation = await RootGeneration.begin(vault);
  const joined = await ShareAttempt.join(vault, generatesRoot, generation.nonce);
  await joined.give(share('1'));
  expect(await generation.progress()).toEqual({ given: 1, needed: 2 });
  const { last, ...progress } = await joined.give(share('2'));
  const encodedToken: string = last.encoded_token;
  expect(progress).toEqual({ given: 2, needed: 2 });
  expect(Buffer.from(encodedToken, 'base64').toString()).not.toContain('hvs.');
  expect(await generation.progress()).toBeUndefined();
  generation.decode(encodedToken);
  expect(generation.token).toBe(TOKEN);
});

test.each([
  ['another text', 'eW91cnM='],
  ['the encoded token of another attempt', Buffer.from('\n'.repeat(28)).toString('base64')],
  ['a token that is cut off', encode(TOKEN.slice(0, -3))],
  ['a token with another prefix', encode(`abc.${'T'.repeat(24)}`)],
])('%s is not decoded', async (_, encoded) => {
  const generation = await RootGeneration.begin(vault);
  expect(() => generation.decode(encoded)).toThrow('This is not the encoded token of this attempt.');
  expect(generation.token).toBeUndefined();
});

test('a second attempt is refused while another one is in progress', async () => {
  const { nonce } = await RootGeneration.begin(vault);
  await expect(RootGeneration.begin(vault)).rejects.toThrow(
    `Another attempt to generate a root token is in progress (nonce ${nonce}). If nobody started it, run npx strongroom root cancel.`,
  );
  expect(vault.attempt?.nonce).toBe(nonce);
});

test('a wrong nonce is refused before a share is given', async () => {
  await expect(ShareAttempt.join(vault, generatesRoot, 'nonce-0')).rejects.toThrow(
    'No attempt to generate a root token is in progress.',
  );
  const { nonce } = await RootGeneration.begin(vault);
  await expect(ShareAttempt.join(vault, generatesRoot, 'nonce-0')).rejects.toThrow(
    `The attempt in progress has the nonce ${nonce}, not nonce-0. Do not give your share before you know who started it.`,
  );
  expect(await (await ShareAttempt.join(vault, generatesRoot, nonce)).progress()).toEqual({ given: 0, needed: 2 });
  expect(vault.requests.filter((line) => line.endsWith('update'))).toEqual([]);
});

test('a text that is not a share is neither sent nor repeated', async () => {
  const generation = await RootGeneration.begin(vault);
  const error = await generation.give('hunter2').catch(({ message }: Error) => message);
  expect(error).toBe('This is not a recovery share. A share has 66 hexadecimal digits.');
  expect(vault.requests).not.toContain('PUT sys/generate-root/update');
});

test('a wrong share is reported with the last share, and the attempt continues without shares', async () => {
  const generation = await RootGeneration.begin(vault);
  await generation.give(share('f'));
  await expect(generation.give(share('1'))).rejects.toThrow(
    'At least one of the shares is wrong. Vault does not report which one, and has discarded all of them: give them again.',
  );
  expect(await generation.progress()).toEqual({ given: 0, needed: 2 });
  await generation.give(share('1'));
  await generation.give(share('2'));
  expect(generation.token).toBe(TOKEN);
});

test('a share counts only once', async () => {
  const generation = await RootGeneration.begin(vault);
  await generation.give(share('1'));
  await expect(generation.give(share('1'))).rejects.toThrow(
    'This share was already given. Each holder gives their own.',
  );
  expect(await generation.progress()).toEqual({ given: 1, needed: 2 });
});

test('a cancelled attempt accepts no shares, and does not cancel the next one', async () => {
  const generation = await RootGeneration.begin(vault);
  await (await ShareAttempt.join(vault, generatesRoot)).cancel();
  await expect(generation.give(share('1'))).rejects.toThrow('No attempt to generate a root token is in progress.');
  const { nonce } = await RootGeneration.begin(vault);
  await expect(generation.give(share('1'))).rejects.toThrow(
    'Another attempt is in progress now. Ask the person who started yours.',
  );
  await generation.cancel();
  expect(vault.attempt?.nonce).toBe(nonce);
});

test('anybody can cancel the attempt in progress', async () => {
  const { nonce } = await RootGeneration.begin(vault);
  const joined = await ShareAttempt.join(vault, generatesRoot);
  expect(joined.nonce).toBe(nonce);
  await joined.cancel();
  expect(vault.attempt).toBeUndefined();
  await expect(ShareAttempt.join(vault, generatesRoot)).rejects.toThrow(
    'No attempt to generate a root token is in progress.',
  );
});

test('the error says so if Vault requires a login', async () => {
  const generation = await RootGeneration.begin(vault);
  vault.requiresLogin = true;
  const sentence =
    /^Vault requires a login to generate a root token\. .* --holder .* break-glass, .* docs\/runbooks\/no-login\.md\.$/;
  await expect(RootGeneration.begin(vault)).rejects.toThrow(sentence);
  await expect(ShareAttempt.join(vault, generatesRoot, 'nonce-1')).rejects.toThrow(sentence);
  await expect(generation.give(share('1'))).rejects.toThrow(sentence);
});

let replies: Readonly<Record<string, Reply>>;
let stub: Awaited<ReturnType<typeof vaultStub>>;
beforeAll(async () => {
  stub = await vaultStub(({ line }) => replies[line]);
});
afterAll(() => stub.stop());

test('if a root token cannot be revoked, the error has the command that revokes it', async () => {
  replies = { 'POST auth/token/revoke-self': { status: 500 }, 'GET auth/token/lookup-self': { data: {} } };
  await expect(revokeRootToken(stub.vault, 'root', 'a1', 0.3)).rejects.toThrow(
    /^The root token is STILL VALID: .* with 500 .* vault token revoke -accessor a1 /,
  );
  expect(stub.requests.length).toBeGreaterThan(2);
});

test.each<[vault: string, answer: Reply]>([
  ['1.21', { status: 403, error: '1 error occurred:\n\t* invalid accessor' }],
  ['2.0', { status: 404 }],
])('for Vault %s, a revoked token differs from a missing permission', async (_, answer) => {
  replies = { 'POST auth/token/lookup-accessor': answer };
  expect(await lookUpAccessor(stub.vault, 'gone')).toBeUndefined();
  replies = { 'POST auth/token/lookup-accessor': { status: 403, error: 'permission denied' } };
  await expect(lookUpAccessor(stub.vault, 'gone')).rejects.toThrow('403 permission denied');
});

/** A Vault with fixed answers. Unlike a real client, it does not retry after a server error. */
function answering(answer: (path: string, options?: CallOptions) => Answer) {
  vault.call = async (_, path, options) => answer(path, options);
  return vault;
}

test.each([400, 404, 429, 500, 503])('the status %d does not prove that a root token is revoked', async (status) => {
  const failing = answering((path) => ({ status: path.endsWith('revoke-self') ? 204 : status, body: {} }));
  await expect(revokeRootToken(failing, 'root', 'a1', 0)).rejects.toThrow('STILL VALID');
});

test.each([429, 500, 503])('the status %d does not prove that an accessor is revoked', async (status) => {
  await expect(
    lookUpAccessor(
      answering(() => ({ status, body: { errors: ['later'] } })),
      'a1',
    ),
  ).rejects.toThrow(`${status} later`);
});

test('an expired token is refused', async () => {
  await expect(
    lookUpSelf(
      answering(() => ({ status: 403, body: {} })),
      'old',
    ),
  ).rejects.toThrow('is not valid, or has expired (403)');
});

test('a root token that is valid after its revocation by accessor is reported', async () => {
  const ignoring = answering(() => ({
    status: 200,
    body: { data: { accessor: 'own', keys: ['a1'], policies: ['root'] } },
  }));
  await expect(revokeAllRootTokens(ignoring, 'root')).rejects.toThrow(
    'The root token with the accessor a1 is still valid.',
  );
});

test('new shares need verification, so that the old ones stay valid until then', async () => {
  const bodies: unknown[] = [];
  const recording = answering((_, options) => {
    bodies.push(options?.body);
    return { status: 200, body: {} };
  });
  await ShareAttempt.replaceShares(recording, ['a', 'b', 'c'], 2);
  expect(bodies).toEqual([
    undefined,
    { secret_shares: 3, secret_threshold: 2, pgp_keys: ['a', 'b', 'c'], require_verification: true },
  ]);
});

test('a cancelled verification is not in progress, and accepts no share', async () => {
  answering(() => ({ status: 200, body: { started: true, nonce: 'n1', pgp_fingerprints: ['ab12'] } }));
  const attempt = await ShareAttempt.join(vault, verifiesNewShares);
  expect(attempt.fingerprints).toEqual(['AB12']);
  answering(() => ({ status: 400, body: { errors: ['no rekey configuration found'] } }));
  expect(await attempt.progress()).toBeUndefined();
  await expect(attempt.give(share('1'))).rejects.toThrow('no rekey configuration found');
});

test('a lost connection is not reported as a refusal', async () => {
  const lost = new Error('socket hang up');
  vault.call = () => Promise.reject(lost);
  await expect(RootGeneration.begin(vault)).rejects.toBe(lost);
});

import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { generateKey } from 'openpgp';
import { type Ceremony, holdCeremony, type Step } from '../../../../toolkit/deploy/init/ceremony';
import { checkKey, type Holder } from '../../../../toolkit/deploy/init/holder-keys';
import { RecordFile } from '../../../../toolkit/deploy/init/record';
import { FakeVault, HEALTH } from './fake-vault';

let holders: readonly Holder[];
beforeAll(async () => {
  holders = await Promise.all(
    ['ann', 'bob', 'cid'].map(async (name) => {
      const { publicKey } = await generateKey({
        type: 'ecc',
        curve: 'curve25519Legacy',
        userIDs: [{ name }],
        format: 'object',
      });
      return checkKey(name, publicKey.getFingerprint().toUpperCase(), publicKey.armor());
    }),
  );
});

let folder: string;
let vault: FakeVault;
let stored: Map<string, { readonly ciphertext: string; readonly version: string }>;
let record: RecordFile;
let done: string[];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
  vault = new FakeVault();
  stored = new Map();
  record = new RecordFile(join(folder, 'ceremony/record.json'));
  done = [];
});
afterEach(() => rmSync(folder, { recursive: true }));

const hold = (other: Partial<Ceremony> = {}) =>
  holdCeremony({
    environment: 'test',
    vault,
    holders,
    threshold: 2,
    store: {
      version: async (secret) => stored.get(secret)?.version,
      write: async (secret, ciphertext, version) => void stored.set(secret, { ciphertext, version }),
    },
    record,
    configure: async (token) => void done.push(`configured with ${token}`),
    proveLogin: async () => ({ proven: 'ci-apply' }),
    onStep: (step) => void done.push(step),
    ...other,
  });
const errorOf = (other: Partial<Ceremony> = {}) =>
  hold(other).then(
    () => 'none',
    ({ message }: Error) => message,
  );

/** A killed process does not clean up. */
const never = () => new Promise<never>(() => {});
const killedBefore = (step: Step, other: Partial<Ceremony> = {}) =>
  new Promise<void>((resolve) => {
    const onStep = async (next: Step) => {
      if (next !== step) return;
      resolve();
      await never();
    };
    hold({ onStep, ...other });
  });

const expectEnded = () => {
  expect(record.read()).toMatchObject({ rootRevokedAt: expect.any(String), endedAt: expect.any(String) });
  expect([...stored.keys()]).toEqual([
    'strongroom-test/recovery/ann',
    'strongroom-test/recovery/bob',
    'strongroom-test/recovery/cid',
  ]);
  expect([...vault.tokens.values()].filter(({ policies }) => policies.includes('root'))).toEqual([]);
};

test('the steps are: initialize, store the shares, configure with the root token, test a login, revoke the root token', async () => {
  await hold();
  expect(done).toEqual(['initialize', 'store', 'configure', 'configured with root-1', 'prove', 'revoke']);
  expectEnded();
});

test('only its owner can read the record, which has no root token, no share and no ciphertext', async () => {
  await hold();
  const text = readFileSync(record.path, 'utf8');
  for (const secret of ['root-1', ...vault.shares, ...[...stored.values()].map(({ ciphertext }) => ciphertext)]) {
    expect(text).not.toContain(secret);
  }
  expect(statSync(record.path).mode & 0o777).toBe(0o600);
});

test('a second run changes nothing, and returns the same record', async () => {
  const first = await hold();
  const before = [...vault.requests];
  expect(await hold({ onStep: () => Promise.reject(new Error('a step')) })).toEqual(first);
  expect(vault.requests.slice(before.length)).toEqual([HEALTH]);
});

test('killed before the request to initialize Vault: the next run starts again', async () => {
  await killedBefore('initialize');
  await hold();
  expectEnded();
});

test.each<[Step]>([['store'], ['configure']])(
  'killed before %s: the next run stores the shares, and continues with a root token of the holders',
  async (step) => {
    await killedBefore(step);
    expect(await errorOf()).toContain(
      'with 2 holders, run: npx strongroom root generate test -- npx strongroom init test',
    );
    expect(stored.size).toBe(3);
    vault.tokens.set('root-2', { accessor: 'accessor-2', policies: ['root'] });
    await hold({ token: 'root-2' });
    expect(done).toContain('configured with root-2');
    expectEnded();
  },
);

test('only a root token configures Vault', async () => {
  await killedBefore('configure');
  vault.tokens.set('login', { accessor: 'a', policies: ['security'] });
  expect(await errorOf({ token: 'login' })).toContain('with 2 holders, run: npx strongroom root generate test');
  expect(done.filter((line) => line.startsWith('configured'))).toEqual([]);
});

test('the error names the accessor of the latest root token', async () => {
  await killedBefore('configure');
  vault.tokens.set('root-2', { accessor: 'accessor-2', policies: ['root'] });
  await killedBefore('prove', { token: 'root-2' });
  expect(await errorOf()).toContain('(accessor accessor-2)');
});

test.each<[Step]>([['prove'], ['revoke']])(
  'killed before %s: a login that can revoke root tokens continues',
  async (step) => {
    await killedBefore(step);
    expect(await errorOf()).toContain('log in as break-glass or security, put the token into VAULT_TOKEN');
    vault.tokens.set('login', { accessor: 'a', policies: ['security'] });
    await hold({ token: 'login' });
    expectEnded();
    expect(done.filter((line) => line.startsWith('configured'))).toHaveLength(1);
  },
);

test.each(['root-1', 'login'])('the token %s revokes all root tokens, and no other token', async (token) => {
  await killedBefore('revoke');
  vault.tokens.set('login', { accessor: 'a', policies: ['security'] });
  vault.tokens.set('app', { accessor: 'b', policies: ['shop'] });
  vault.tokens.set('root-2', { accessor: 'accessor-2', policies: ['root'] });
  expect(await hold({ token })).toMatchObject({ clusterId: 'c1', rootAccessor: 'accessor-1' });
  expect([...vault.tokens.keys()]).toEqual(['login', 'app']);
  expect(done).not.toContain('prove');
});

test('a login that cannot list tokens does not end the ceremony', async () => {
  await killedBefore('revoke');
  vault.tokens.set('login', { accessor: 'a', policies: ['ci-apply'] });
  expect(await errorOf({ token: 'login' })).toContain('403 permission denied');
  expect(record.read()).not.toHaveProperty('rootRevokedAt');
});

test('killed between two shares: the next run writes only the missing ones', async () => {
  const written: string[] = [];
  const write = async (secret: string, ciphertext: string, version: string) => {
    written.push(secret);
    stored.set(secret, { ciphertext, version });
  };
  const version = async (secret: string) => stored.get(secret)?.version;
  // The process is killed after the second share is stored, and before the record says so.
  await new Promise<void>((resolve) => {
    hold({
      store: {
        version,
        write: async (secret, ciphertext, id) => {
          await write(secret, ciphertext, id);
          if (secret !== 'strongroom-test/recovery/bob') return;
          resolve();
          await never();
        },
      },
    });
  });
  await errorOf({ store: { version, write } });
  expect(written).toEqual([
    'strongroom-test/recovery/ann',
    'strongroom-test/recovery/bob',
    'strongroom-test/recovery/cid',
  ]);
  expect(record.read()?.shares?.every(({ ciphertext }) => ciphertext === undefined)).toBe(true);
});

test('killed after the root token is revoked, and before the record says so: the next run ends the ceremony', async () => {
  await killedBefore('revoke');
  vault.tokens.clear();
  vault.tokens.set('login', { accessor: 'a', policies: ['security'] });
  await hold({ token: 'login' });
  expectEnded();
});

test.each<[Step, Partial<Ceremony>]>([
  ['store', { store: { version: async () => undefined, write: () => Promise.reject(new Error('it failed')) } }],
  ['configure', { configure: () => Promise.reject(new Error('it failed')) }],
  ['prove', { proveLogin: () => Promise.reject(new Error('it failed')) }],
])('if the step %s fails, the root token is revoked, and the error says how to continue', async (_, failing) => {
  const message = await errorOf(failing);
  expect(message).toContain('it failed\nIts root token is revoked.\nVault is ');
  expect(message).not.toContain('root-1');
  expect(vault.tokens.has('root-1')).toBe(false);
});

test('a failed step can be retried while the process has the root token', async () => {
  let failures = 2;
  await hold({
    configure: async () => {
      if (failures-- > 0) throw new Error('not yet');
    },
    retry: async ({ message }) => message === 'not yet',
  });
  expectEnded();
});

test('a share that is encrypted for another holder stops the ceremony, and stays in the record', async () => {
  vault.order = ([first, ...others]) => [...others, first!];
  const message = await errorOf();
  expect(message).toContain("Vault encrypted the share of 'ann' for the key ");
  expect(stored.size).toBe(0);
  expect(record.read()?.shares?.map(({ ciphertext }) => typeof ciphertext)).toEqual(['string', 'string', 'string']);
  expect(vault.tokens.has('root-1')).toBe(false);
});

test('a lost response to the initialization is explained: Vault is empty, and nobody has its shares', async () => {
  await killedBefore('initialize');
  vault.initialized = true;
  expect(await errorOf()).toContain('nobody has its shares or its root token. It is empty. Delete its data');
});

test('if Vault refuses to initialize, there is no record', async () => {
  vault.refuses = [400, 'Vault is already initialized'];
  expect(await errorOf()).toContain('Vault is already initialized');
  expect(record.read()).toBeUndefined();
});

test('after a server error the record stays, because Vault may be initialized', async () => {
  vault.refuses = [500, 'internal error'];
  await errorOf();
  expect(record.read()).toMatchObject({ environment: 'test' });
});

test('a Vault that was initialized from another machine is not reported as empty', async () => {
  await killedBefore('initialize');
  vault.initialized = true;
  stored.set('strongroom-test/recovery/bob', { ciphertext: 'c', version: 'v' });
  const message = await errorOf();
  expect(message).toContain(
    'was initialized from another machine: the secret strongroom-test/recovery/bob already has a share. Copy the record',
  );
  expect(message).not.toContain('nobody has its shares');
});

test('interrupted while configuring: the root token is revoked, and nobody is asked to retry', async () => {
  const interruption = new AbortController();
  const configure = async () => {
    interruption.abort(new Error('interrupted'));
    throw new Error('Terraform was stopped');
  };
  const retry = () => Promise.reject(new Error('asked to retry'));
  expect(await errorOf({ interrupted: interruption.signal, configure, retry })).toMatch(
    /^Terraform was stopped\nIts root token is revoked\.\nVault is initialized but not configured/,
  );
  expect(vault.tokens.has('root-1')).toBe(false);
});

test('interrupted before configuring: the shares are stored, and the root token is not used', async () => {
  const interruption = new AbortController();
  const onStep = (step: Step) => step === 'store' && interruption.abort(new Error('interrupted'));
  expect(await errorOf({ interrupted: interruption.signal, onStep: async (step) => void onStep(step) })).toContain(
    'interrupted',
  );
  expect(stored.size).toBe(3);
  expect(done).toEqual([]);
  expect(vault.tokens.has('root-1')).toBe(false);
});

test('interrupted before the request to initialize Vault: the request is not sent', async () => {
  expect(await errorOf({ interrupted: AbortSignal.abort(new Error('interrupted')) })).toBe('interrupted');
  expect(vault.initialized).toBe(false);
});

test('failed requests stop neither the wait for the active node nor the revocation', async () => {
  const onStep = (step: Step) => {
    if (step === 'store') vault.lose = new Map([HEALTH, 'POST auth/token/revoke-self'].map((line) => [line, 2]));
  };
  const message = await errorOf({ onStep, configure: () => Promise.reject(new Error('it failed')) });
  expect(message).toMatch(/^it failed\nIts root token is revoked\./);
  expect(vault.tokens.has('root-1')).toBe(false);
});

test.each([
  ['1.21.1', /\n- with 2 holders, run: .+\n- delete the data of Vault/],
  ['2.0.4', /\n- delete the data of Vault, .+ init test --start-over\n- with 2 holders/],
])('for Vault %s, the way that works without a login comes first', async (version, ways) => {
  vault.version = version;
  expect(await errorOf({ configure: () => Promise.reject(new Error('it failed')) })).toMatch(ways);
});

test.each<[what: string, message: string, prepare: () => Promise<unknown>]>([
  [
    'a Vault that someone else initialized',
    'is already initialized, but its record ',
    async () => Object.assign(vault, { initialized: true }),
  ],
  [
    'a Vault without automatic unsealing',
    "has the seal 'shamir'",
    async () => Object.assign(vault, { seal: { type: 'shamir', recovery_seal: false } }),
  ],
  [
    'the record of a Vault that no longer exists',
    'is the record of a Vault that was, on ',
    async () => Object.assign(vault, { initialized: (await hold()).begunAt === '' }),
  ],
  [
    'the record of another environment',
    "is the record of 'other'",
    async () => record.write({ ...(await hold()), environment: 'other' }),
  ],
  [
    'the record of another Vault',
    'is the record of another Vault than the one at',
    async () => record.write({ ...(await hold()), clusterId: 'c2' }),
  ],
])('%s is refused', async (_, message, prepare) => {
  await prepare();
  const before = vault.requests.length;
  expect(await errorOf()).toContain(message);
  expect(vault.requests.slice(before).filter((line) => ![HEALTH, 'GET sys/seal-status'].includes(line))).toEqual([]);
});

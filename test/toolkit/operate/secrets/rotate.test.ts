import { rotateOverdue } from '../../../../toolkit/operate/secrets/rotate';
import { metadata, type Reply, subkeys, vaultStub } from '../../../cli/vault-stub';

const secret = { path: 'shop/api', mount: 'shop', name: 'api', stack: 'dev-tenant-shop' };
const now = new Date('2026-02-01T03:17:00Z');
const labels = { fields: 'key=random:64 created_at=written-at', rotation_days: '30' };
const kept = (days?: number, more: Readonly<Record<string, string>> = {}) =>
  metadata({ ...labels, ...more }, days, now);

const names = 'GET shop/subkeys/api?depth=1';

/** The outcome of one run, and what was written. */
async function rotate(replies: Readonly<Record<string, Reply>>, stored = ['key', 'created_at']) {
  const stub = await vaultStub(({ line }) => (line === names ? subkeys(...stored) : replies[line]));
  try {
    const [outcome] = await rotateOverdue(stub.vault, [secret], now);
    const lines = stub.requests.map(({ line }) => line);
    const written = stub.requests.filter(({ line }) => line === 'POST shop/data/api').map(({ body }) => body);
    return { outcome: outcome!, lines, written };
  } finally {
    await stub.stop();
  }
}
const willing = {
  'POST sys/tools/random/64': { data: { random_bytes: 'bWFkZQ==' } },
  'POST shop/data/api': { data: {} },
};

test.each([30, 31, 400])('a secret that is %d days old gets one new version, with check-and-set', async (days) => {
  const { outcome, written } = await rotate({ ...willing, 'GET shop/metadata/api': kept(days) });
  expect(outcome).toEqual({ path: 'shop/api', state: 'rotated' });
  expect(written).toEqual([{ options: { cas: 3 }, data: { key: 'bWFkZQ==', created_at: now.toISOString() } }]);
});

test('no value is read', async () => {
  const { lines } = await rotate({ ...willing, 'GET shop/metadata/api': kept(30) });
  expect(lines).toEqual(['GET shop/metadata/api', names, 'POST sys/tools/random/64', 'POST shop/data/api']);
});

test.each<[string, Reply]>([
  ['fresh', kept(29.99, { rotation_days: '90' })],
  ['due soon', kept(29.99)],
  ['fresh', metadata({ fields: labels.fields }, 4000, now)],
  ['no value', kept()],
])('a secret with the state %s is not rotated', async (state, reply) => {
  const { outcome, lines } = await rotate({ ...willing, 'GET shop/metadata/api': reply });
  expect(outcome).toEqual({ path: 'shop/api', state });
  expect(lines.filter((line) => line !== names)).toEqual(['GET shop/metadata/api']);
});

test('a secret with values from a person is not rotated, and stays overdue', async () => {
  const reply = kept(31, { fields: 'url=asked created_at=written-at' });
  const { outcome, written } = await rotate({ ...willing, 'GET shop/metadata/api': reply }, ['url', 'created_at']);
  expect(outcome).toEqual({
    path: 'shop/api',
    state: 'overdue',
    reason: 'shop/api needs new values from a person: url',
  });
  expect(written).toEqual([]);
});

test('a secret with values from a person is reported before it is overdue', async () => {
  const { outcome } = await rotate({ 'GET shop/metadata/api': kept(24, { fields: 'url=asked' }) }, ['url']);
  expect(outcome).toMatchObject({ state: 'due soon', reason: 'shop/api needs new values from a person: url' });
});

test('a rotation writes missing fields, and names the undeclared ones that it drops', async () => {
  const { outcome, written } = await rotate({ ...willing, 'GET shop/metadata/api': kept(30) }, ['key', 'old']);
  expect(outcome.reason).toBe('shop/api no longer has the undeclared fields of version 3: old');
  expect(Object.keys(written[0].data)).toEqual(['key', 'created_at']);
});

test('of two simultaneous jobs, one rotates', async () => {
  const error = 'check-and-set parameter did not match the current version';
  const { outcome } = await rotate({
    ...willing,
    'GET shop/metadata/api': kept(30),
    'POST shop/data/api': { status: 400, error },
  });
  expect(outcome).toEqual({ path: 'shop/api', state: 'fresh' });
});

test.each(['GET shop/metadata/api', 'POST sys/tools/random/64', 'POST shop/data/api'])(
  'a refusal of %s is reported',
  async (line) => {
    const { outcome } = await rotate({ ...willing, 'GET shop/metadata/api': kept(30), [line]: { status: 403 } });
    expect(outcome).toMatchObject({ path: 'shop/api', state: 'refused' });
  },
);

import { printOutcomes } from '../../../../cli/operate/secret-outcomes';
import { readAges } from '../../../../toolkit/operate/secrets/rotation';
import { declaredSecrets, freshness, readStatus } from '../../../../toolkit/operate/secrets/secrets';
import { synthesizeAll } from '../../../all-stacks';
import { metadata, type Reply, subkeys, vaultStub } from '../../../cli/vault-stub';
import { restoreAfterEach } from '../../../conditions';

restoreAfterEach();

const now = new Date('2026-02-01T03:17:00Z');
const secretOf = (name: string) => ({ path: `shop/${name}`, mount: 'shop', name, stack: 'dev-tenant-shop' });

test.each([
  [0, 30, 'fresh'],
  [23.9, 30, 'fresh'],
  [24, 30, 'due soon'],
  [29.9, 30, 'due soon'],
  [30, 30, 'overdue'],
  [31, 30, 'overdue'],
  [71.9, 90, 'fresh'],
  [72, 90, 'due soon'],
  [90, 90, 'overdue'],
  [4000, undefined, 'fresh'],
])('a secret that is %p days old, with a maximum of %p, is %s', (days, limit, state) => {
  expect(freshness(days, limit)).toBe(state);
});

test('a report has class, whole days and maximum age of each secret, and reads metadata only', async () => {
  const replies: Readonly<Record<string, Reply>> = {
    'GET shop/metadata/a': metadata({ fields: 'k=asked', class: 'critical', rotation_days: '30' }, 24.7, now),
    'GET shop/subkeys/a?depth=1': subkeys('k'),
    'GET shop/metadata/b': metadata({ fields: 'k=asked', rotation_days: '30' }, undefined, now),
    'GET shop/metadata/c': { status: 403 },
    'GET sys/mounts': { data: { 'sys/': {}, 'shop/': {} } },
  };
  const stub = await vaultStub(({ line }) => replies[line]);
  const ages = await readAges(stub.vault, ['a', 'b', 'c'].map(secretOf), now);
  await stub.stop();
  expect(ages).toEqual([
    { path: 'shop/a', class: 'critical', ageDays: 24, limitDays: 30, state: 'due soon' },
    { path: 'shop/b', limitDays: 30, state: 'no value' },
    { path: 'shop/c', state: 'refused', reason: "the token needs the persona 'auditor'" },
  ]);
  expect(stub.requests.map(({ line }) => line)).toEqual(Object.keys(replies));
});

test.each([
  [{ fields: 'k=asked', rotation_days: '0' }, 'custom_metadata.rotation_days'],
  [{ owner: 'x' }, 'custom_metadata.fields'],
])('metadata that no stack has written is refused: %j', async (labels, field) => {
  const stub = await vaultStub(() => metadata(labels, 1));
  await expect(readStatus(stub.vault, secretOf('a'))).rejects.toThrow(
    `shop/a: its metadata has no valid ${field}. Apply dev-tenant-shop again.`,
  );
  await stub.stop();
});

describe('the printed report', () => {
  const print = (...args: Parameters<typeof printOutcomes>) => {
    const log = jest.spyOn(console, 'log').mockImplementation(() => {});
    printOutcomes(...args);
    const status = process.exitCode ?? 0;
    process.exitCode = undefined;
    return { status, lines: log.mock.calls.flat().join('\n').split('\n') };
  };

  test('has at most 100 columns', () => {
    const { environments, stacks } = synthesizeAll();
    for (const { name } of environments.filter(({ tenants }) => tenants.length > 0)) {
      const secrets = declaredSecrets(stacks.filter(({ environment }) => environment.name === name));
      expect(secrets.length).toBeGreaterThan(3);
      const widest = { class: 'critical', ageDays: 10_000, limitDays: 365, state: 'not applied' } as const;
      const rows = secrets.map(({ path }) => ({ path, ...widest }));
      const { lines } = print(rows, false, { class: 'class', age: 'ageDays', max: 'limitDays' });
      expect(lines.length).toBeGreaterThan(secrets.length);
      expect(lines.filter((line) => line.length > 100)).toEqual([]);
    }
  });

  test.each([
    ['overdue', 1],
    ['deleted', 1],
    ['destroyed', 1],
    ['incomplete', 1],
    ['refused', 1],
    ['not applied', 1],
    ['failed', 1],
    ['due soon', 0],
    ['no value', 0],
    ['skipped', 0],
    ['seeded', 0],
  ] as const)('with a secret that is %s exits with %i', (state, status) => {
    expect(
      print([
        { path: 'shop/a', state: 'fresh' },
        { path: 'shop/b', state },
      ]).status,
    ).toBe(status);
  });

  test('has each reason once, and a count of each state', () => {
    const refused = { state: 'refused', reason: 'no' } as const;
    expect(
      print([
        { path: 'b', ...refused },
        { path: 'a', ...refused },
      ]).lines.map((line) => line.trim()),
    ).toEqual([...['secret  state', 'a       refused', 'b       refused', 'refused: no', '2 secrets, 2 refused']]);
  });
});

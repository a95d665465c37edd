import { parseGiven } from '../../../../toolkit/deploy/seed/given';
import { replaceValues } from '../../../../toolkit/deploy/seed/replace';
import { seedableSecret } from '../../../../toolkit/deploy/seed/seedables';
import { metadata, type Reply, vaultStub } from '../../../cli/vault-stub';
import { FakeIo } from '../../../context';

const secret = seedableSecret({ path: 'shop/api', mount: 'shop', name: 'api', stack: 'dev-tenant-shop' });
const labels = { fields: 'user=asked password=asked salt=random:32 at=written-at' };
const now = new Date('2026-02-01T03:17:00Z');
const given = (text: string) => parseGiven({ name: 'Input', bytes: Buffer.from(text) }, secret.path)[0];

let stub: Awaited<ReturnType<typeof vaultStub>>;
afterEach(() => stub.stop());
async function replace(replacement: Parameters<typeof replaceValues>[3], replies: Record<string, Reply> = {}) {
  const all: Record<string, Reply> = {
    'GET shop/metadata/api': metadata(labels, 1),
    'POST sys/tools/random/32': { data: { random_bytes: 'bWFkZQ==' } },
    'PATCH shop/data/api': {},
    ...replies,
  };
  stub = await vaultStub(({ line }) => all[line]);
  return (await replaceValues(new FakeIo(), stub.vault, secret, replacement, now))[0];
}
const written = () => stub.requests.filter(({ line }) => line.includes('/data/')).map(({ body }) => body);

test('only the given field and the time are replaced, with check-and-set', async () => {
  expect(await replace({ given: given('PASSWORD=right') })).toMatchObject({ state: 'replaced' });
  expect(written()).toEqual([{ options: { cas: 3 }, data: { password: 'right', at: now.toISOString() } }]);
});

test('a generated field is generated again if it is named', async () => {
  await replace({ named: ['salt'] });
  expect(written()).toEqual([{ options: { cas: 3 }, data: { salt: 'bWFkZQ==', at: now.toISOString() } }]);
});

test('a dry run names the fields, and writes nothing', async () => {
  const outcome = await replace({ named: ['user', 'salt'], dryRun: true });
  expect([outcome?.reason, written()]).toEqual(['shop/api: seed would replace user, salt, at', []]);
});

test.each<[Parameters<typeof replace>[0], string]>([
  [{ named: ['pasword'] }, "--replace: 'pasword' is not a field of 'shop/api'. It has user, password, salt, at."],
  [{ named: ['user', 'password'], given: given('user: a') }, 'needs values for user, password. Given: user.'],
  [{ named: ['salt'], given: given('user: a') }, "--replace does not name 'user'."],
])('a wrong replacement is refused: %j', async (replacement, message) => {
  await expect(replace(replacement)).rejects.toThrow(message);
  expect(written()).toEqual([]);
});

test('a secret without values is refused', async () => {
  await expect(replace({ named: ['salt'] }, { 'GET shop/metadata/api': metadata(labels) })).rejects.toThrow(
    'has no values yet',
  );
});

test.each<[Reply, string, string]>([
  [{ status: 400, error: 'check-and-set parameter did not match' }, 'failed', 'someone else has just changed shop/api'],
  [{ status: 404 }, 'failed', 'vault kv undelete -mount=shop -versions=3 api'],
  [{ status: 403 }, 'refused', 'grantSeed'],
])("Vault's answer %j is explained", async (reply, state, reason) => {
  const outcome = await replace({ named: ['salt'] }, { 'PATCH shop/data/api': reply });
  expect(outcome).toMatchObject({ state, reason: expect.stringContaining(reason) });
});

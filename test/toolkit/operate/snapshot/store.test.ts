import { environmentNamed } from '../../../../synth/synthesize';
import { nameAt, SnapshotStore } from '../../../../toolkit/operate/snapshot/store';
import { useAws } from '../../../cli/use-aws';
import { targetOf } from '../../../context';
import { loadEnvironments } from '../../../example/project';
import { snapshotStoreStub } from '../../../servers/aws-stub';

const environments = loadEnvironments();
const [dev, prod, dr] = ['dev', 'prod', 'dr'].map((name) => environmentNamed(environments, name));
let stub: Awaited<ReturnType<typeof snapshotStoreStub>>;
let store: SnapshotStore;
const cluster = { id: 'c1', name: 'vault-prod' };

beforeAll(async () => {
  stub = await snapshotStoreStub();
});
useAws(() => stub.address);
beforeEach(() => {
  stub.aws.objects.clear();
  store = SnapshotStore.of(targetOf(prod!));
});
afterAll(() => stub.stop());

test('a recovery environment reads the copies in its own region', () => {
  expect(SnapshotStore.of(targetOf(prod!)).bucket).toBe('strongroom-prod-snapshots-111122223333');
  expect(SnapshotStore.of(targetOf(dr!), prod!).bucket).toBe('strongroom-prod-snapshots-111122223333-ap-southeast-2');
});

test('after a recovery, an environment reads the snapshots of its replica environment in their region', async () => {
  expect(SnapshotStore.of(targetOf(prod!), dr!).bucket).toBe('strongroom-dr-snapshots-111122223333');
  await SnapshotStore.of(targetOf(prod!), dr!).add(Buffer.from('a'), cluster);
  expect([...stub.aws.objects.values()][0]?.headers['authorization']).toContain('/ap-southeast-2/s3/');
});

test('each request names the account whose snapshots these are as the owner of the bucket', async () => {
  stub.owners.length = 0;
  const foreign = SnapshotStore.of(targetOf({ ...dev!, account: '444455556666' }), prod!);
  await foreign.read((await foreign.add(Buffer.from('a'), cluster)).name);
  expect(stub.owners).toEqual([prod!.account, prod!.account, prod!.account]);
});

test('an environment without copies in a region is refused there', () => {
  expect(() => SnapshotStore.of(targetOf(dr!), dev!)).toThrow(
    'dev has no copies of its snapshots in ap-southeast-2. Use an environment in ap-southeast-1.',
  );
});

test('an uploaded snapshot has the identity of its cluster', async () => {
  const { name } = await store.add(Buffer.from('archive'), cluster, '', new Date('2026-11-22T01:00:00Z'));
  expect(name).toBe('20261122_010000');
  expect([...stub.aws.objects.keys()]).toEqual(['prod/20261122_010000/vault-raft.snap']);
  expect(await store.read('latest')).toEqual({
    name,
    takenAt: new Date('2026-11-22T01:00:00Z'),
    bytes: expect.any(Number),
    archive: expect.objectContaining({ length: 'archive'.length }),
    cluster,
  });
});

test('a snapshot from a Sunday has the tag for longer retention', async () => {
  await store.add(Buffer.from('a'), cluster, '', new Date('2026-11-22T01:00:00Z'));
  await store.add(Buffer.from('b'), cluster, '', new Date('2026-11-23T01:00:00Z'));
  expect([...stub.aws.objects.values()].map(({ headers }) => headers['x-amz-tagging'])).toEqual([
    'kept=weekly',
    'kept=daily',
  ]);
});

test('an existing snapshot is never replaced', async () => {
  await store.add(Buffer.from('a'), cluster);
  expect([...stub.aws.objects.values()][0]?.headers['if-none-match']).toBe('*');
});

test('latest ignores snapshots that were taken before a restore', async () => {
  for (const name of ['20261120_010000', '20261122_010000', '20261122_090000-before-restore']) {
    stub.aws.objects.set(`prod/${name}/vault-raft.snap`, { body: Buffer.from(name), headers: {} });
  }
  stub.aws.objects.set('prod/20261123_010000/vault-policies.txt', { body: Buffer.from(''), headers: {} });
  expect((await store.list()).map(({ name }) => name)).toEqual([
    '20261122_090000-before-restore',
    '20261122_010000',
    '20261120_010000',
  ]);
  expect((await store.read('latest')).name).toBe('20261122_010000');
});

test('latest is the last upload, whatever name someone gives to an old snapshot', async () => {
  const snapshot = { body: Buffer.from('x'), headers: {} };
  stub.aws.objects.set('prod/20261122_010000/vault-raft.snap', snapshot);
  const modified = '2026-11-22T03:00:00Z';
  stub.aws.objects.set('prod/99991231_235959/vault-raft.snap', { ...snapshot, modified });
  expect((await store.read('latest')).name).toBe('20261122_010000');
  expect((await store.list())[0]).toMatchObject({ name: '99991231_235959', takenAt: new Date(modified) });
});

test('a missing snapshot is refused, and a snapshot can be from an unknown cluster', async () => {
  await expect(store.read('20200101_000000')).rejects.toThrow(
    "There is no snapshot '20200101_000000' in s3://strongroom-prod-snapshots-111122223333/prod/.",
  );
  stub.aws.objects.set('prod/20261120_010000/vault-raft.snap', { body: Buffer.from('x'), headers: {} });
  expect(await store.read('latest')).not.toHaveProperty('cluster');
});

test('names sort by time', () => {
  expect(nameAt(new Date('2026-01-02T03:04:05Z')) < nameAt(new Date('2026-01-02T03:04:06Z'))).toBe(true);
});

import { age, nextStep, planRestore, warningFor } from '../../../../toolkit/operate/snapshot/restore';
import { SnapshotStore } from '../../../../toolkit/operate/snapshot/store';
import { useAws } from '../../../cli/use-aws';
import { vaultStub } from '../../../cli/vault-stub';
import { FakeIo, targetOf } from '../../../context';
import { loadEnvironments } from '../../../example/project';
import { snapshotStoreStub } from '../../../servers/aws-stub';
import { packed, sealKey, snapshotFiles } from './sample-archive';

const environments = loadEnvironments();
let aws: Awaited<ReturnType<typeof snapshotStoreStub>>;
let vault: Awaited<ReturnType<typeof vaultStub>>;
const KeyId = sealKey.split('/')[1]!;

beforeAll(async () => {
  aws = await snapshotStoreStub();
  // Health and leadership come without `data`.
  vault = await vaultStub(({ line }) => {
    if (line.startsWith('GET sys/health'))
      return Object.assign({ data: {} }, { cluster_id: 'c1', cluster_name: 'vault-prod' });
    if (line === 'GET sys/leader') return Object.assign({ data: {} }, { raft_committed_index: 50 });
    return undefined;
  });
});
useAws(() => aws.address);
beforeEach(() => {
  aws.aws.key = { KeyId, KeyState: 'Enabled' };
});
afterAll(async () => {
  await aws.stop();
  await vault.stop();
});

function plan(
  change: { readonly archive?: Buffer; readonly cluster?: string; readonly fromOtherCluster?: boolean } = {},
  name = 'prod',
) {
  const environment = environments.find((one) => one.name === name)!;
  return planRestore({
    ...targetOf(environment),
    io: new FakeIo(),
    vault: vault.vault,
    store: SnapshotStore.of(targetOf(environment)),
    snapshot: {
      name: '20261122_010000',
      takenAt: new Date(),
      bytes: 1,
      archive: change.archive ?? packed(snapshotFiles()),
      cluster: { id: change.cluster ?? 'c1', name: 'vault-prod' },
    },
    fromOtherCluster: change.fromOtherCluster ?? false,
  });
}

test('the warning contains the number of Raft log entries that will be lost', async () => {
  expect(warningFor(await plan())).toContain('everything written since 20261122_010000: 12 Raft log entries');
});

test('a snapshot of another cluster is refused without --from-other-cluster', async () => {
  await expect(plan({ cluster: 'c2' })).rejects.toThrow('add --from-other-cluster');
  const warning = warningFor(await plan({ cluster: 'c2', fromOtherCluster: true }));
  expect(warning).toContain("You will lose all data of the cluster 'vault-prod' (c1).");
  expect(warning).not.toContain('entries');
});

test('after a restore from another cluster, all nodes must restart', async () => {
  expect(nextStep(await plan())).toBeUndefined();
  expect(nextStep(await plan({ cluster: 'c2', fromOtherCluster: true }))).toContain(
    'restart all 5 nodes at the same time: kubectl delete pod -n vault vault-{0..4}.',
  );
});

test('a damaged snapshot is refused before any request to Vault', async () => {
  const requests = vault.requests.length;
  await expect(plan({ archive: packed(snapshotFiles()).subarray(0, 99), fromOtherCluster: true })).rejects.toThrow(
    'The snapshot is truncated',
  );
  expect(vault.requests.length).toBe(requests);
});

test('a snapshot with another unseal key is refused', async () => {
  aws.aws.key = { KeyId: 'another', KeyState: 'Enabled' };
  await expect(plan({ fromOtherCluster: true })).rejects.toThrow(
    'Vault would stay sealed. Restore the snapshot where its key exists.',
  );
});

test.each([
  ['disabled', { KeyState: 'Disabled' }, 'is Disabled. Vault would stay sealed. Enable the key first.'],
  [
    'about to be deleted',
    { KeyState: 'PendingDeletion', DeletionDate: 1_798_000_000 },
    'is PendingDeletion. Vault would stay sealed. It will be deleted on 2026-12-23. Enable the key first.',
  ],
])('a snapshot is refused if its unseal key is %s', async (_, key, message) => {
  aws.aws.key = { KeyId, ...key };
  await expect(plan()).rejects.toThrow(message);
});

test('a snapshot is refused if its unseal key does not exist', async () => {
  aws.aws.key = undefined;
  await expect(plan()).rejects.toThrow(
    'Cannot read the unseal key alias/strongroom-prod-unseal in ap-southeast-1: it does not exist.',
  );
});

test('a recovery environment uses the replica of the unseal key', async () => {
  expect((await plan({}, 'dr')).sealKey).toBe('alias/strongroom-prod-unseal');
});

test.each([
  [30, '30 min'],
  [180, '3 h'],
  [60 * 24 * 3, '3 days'],
])('%s minutes are shown as %s', (minutes, said) => {
  const now = new Date('2026-11-22T00:00:00Z');
  expect(age(new Date(now.getTime() - minutes * 60_000), now)).toBe(said);
});

import { rejects } from 'node:assert/strict';
import { VaultClient } from '../../toolkit/clients/vault';
import { planRestore, readCanary, restore, saveSnapshot } from '../../toolkit/operate/snapshot/restore';
import type { SnapshotStore } from '../../toolkit/operate/snapshot/store';
import { FakeIo, targetOf } from '../context';
import type { Say } from '../e2e/results';
import {
  type Contents,
  contentsOf,
  fillVault,
  issueCertificate,
  overwrite,
  refuseDifferences,
} from '../e2e/vault-contents';
import { sampleSize } from '../sample';
import { type Drill, repeated } from './drill';
import { snapshotBucket } from './snapshot-bucket';
import type { World } from './world';

const SECRETS = 10_000;

export const totalLoss: Drill = {
  name: 'total-loss',
  steps: `Save a snapshot of ${SECRETS.toLocaleString('en')} secrets, then write once more. Delete the data of all nodes, and restore the snapshot into a new cluster. Twice.`,
  expected:
    'Every secret, policy, lease and certificate serial number is restored. Only the last write is lost. The root token of the new cluster is no longer valid.',
  async run(world, say) {
    const store = await snapshotBucket(world);
    // Those of other drills would end meanwhile.
    await (await world.vault()).expect('POST', 'sys/leases/revoke-prefix/auth', { body: {}, seconds: 30 });
    const secrets = sampleSize('secrets in the drill total-loss', SECRETS, 1000);
    say(`${secrets} secrets`);
    await fillVault(await world.vault(), secrets);
    const before = await contentsOf(await world.vault());
    const rounds = await repeated(() => loseAll(world, store, before, say), 2);
    await issueCertificate(await world.vault());
    return {
      happened: `${before.size.toLocaleString('en')} items were restored from ${Math.round(rounds[0]!.bytes / 1024)} KiB.`,
      figures: [
        { what: 'snapshot saved', seconds: rounds.map(({ saved }) => saved) },
        { what: 'restore started → unsealed, with leader', seconds: rounds.map(({ restored }) => restored) },
        {
          what: 'empty machines → first secret (RTO)',
          seconds: rounds.map(({ recovered }) => recovered),
          claims: [{ by: 'smart-dairy', seconds: 3600 }],
        },
      ],
    };
  },
};

/** @param before What is restored, every time. */
async function loseAll(world: World, store: SnapshotStore, before: Contents, say: Say) {
  const vault = await world.vault();
  const saving = Date.now();
  await saveSnapshot(new FakeIo(), vault, store);
  const saved = (Date.now() - saving) / 1000;
  await overwrite(vault, 0);

  say('all nodes are lost');
  await Promise.all(world.nodes.all.map((node) => world.loseData(node)));
  const start = Date.now();
  const root = await world.initializeAnew();
  const empty = new VaultClient((await world.nodes.leader()).address, world.authority.pem, root);
  const { environment } = world;
  const snapshot = await store.read('latest');
  const request = {
    ...targetOf(environment),
    io: Object.assign(new FakeIo(), { info: say }),
    vault: empty,
    snapshot,
    store,
  };
  await rejects(planRestore({ ...request, fromOtherCluster: false }), /--from-other-cluster/);
  const plan = await planRestore({ ...request, fromOtherCluster: true });
  const { seconds: restored } = await restore(plan);
  await readCanary(await world.vault(), 'snapshot-drill/0');
  const recovered = (Date.now() - start) / 1000;

  refuseDifferences(before, await contentsOf(await world.vault()));
  const { status } = await (await world.vault()).call('GET', 'auth/token/lookup-self', { token: root });
  if (status !== 403) throw new Error('the root token of the new cluster is still good');
  await world.heal();
  return { bytes: snapshot.archive.length, saved, restored, recovered };
}

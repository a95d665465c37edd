import { buffer } from 'node:stream/consumers';
import { gunzipSync, gzipSync } from 'node:zlib';
import { DisableKeyCommand, EnableKeyCommand, KMSClient } from '@aws-sdk/client-kms';
import {
  CreateBucketCommand,
  DeleteBucketPolicyCommand,
  DeleteObjectCommand,
  ListObjectVersionsCommand,
  S3Client,
} from '@aws-sdk/client-s3';
import type { ListrTask } from 'listr2';
import { unsealKeyAlias } from '../../stacks/names';
import { chunksOf } from '../../toolkit/clients/content';
import { VaultClient } from '../../toolkit/clients/vault';
import { openSnapshot } from '../../toolkit/operate/snapshot/archive';
import { planRestore, restore, saveSnapshot } from '../../toolkit/operate/snapshot/restore';
import {
  beforeRestore,
  type ListedSnapshot,
  SnapshotStore,
  type StoredSnapshot,
} from '../../toolkit/operate/snapshot/store';
import { awsAccess, FakeIo, targetOf } from '../context';
import type { AccountRun } from './account-run';
import { type Results, Skip } from './results';
import { fillVault, overwrite, readValue } from './vault-contents';

/** Static secrets that the drill writes. */
const COUNT = 500;

/** Snapshots of a Vault that runs, kept in an S3 that is emulated. */
export function snapshotDrill(run: AccountRun, results: Results): ListrTask[] {
  const drill = new SnapshotDrill(run);
  return [
    results.check('snapshot: saved through any node, listed, and every sum of it counted again', () => drill.save()),
    results.check('snapshot: a truncated, a changed and a foreign one are refused', () => drill.damaged()),
    results.check('snapshot: of another cluster, or with its seal key disabled, it is refused', () =>
      drill.forbidden(),
    ),
    results.check('snapshot: restored in place; what was there before is kept', () => drill.inPlace()),
    results.check('snapshot: nothing of the drill is left in the bucket', () => drill.removeAll()),
  ];
}

class SnapshotDrill {
  private readonly store: SnapshotStore;
  private readonly s3: S3Client;
  private saved?: ListedSnapshot;

  constructor(private readonly run: AccountRun) {
    this.store = SnapshotStore.of(targetOf(run.environment));
    this.s3 = new S3Client(awsAccess(run.environment));
  }

  async save(): Promise<string> {
    const { nodes, secrets } = this.run;
    // Where the stack was not applied.
    const LocationConstraint = this.run.environment.region as 'ap-southeast-1';
    const bucket = { Bucket: this.store.bucket, CreateBucketConfiguration: { LocationConstraint } };
    await this.s3.send(new CreateBucketCommand(bucket)).catch(() => undefined);
    secrets.push(...(await fillVault(await this.vault(), COUNT)).slice(0, 20));
    const leader = await nodes.leader();
    const standby = nodes.all.find((node) => node !== leader)!;
    this.saved = await saveSnapshot(new FakeIo(), this.clientOf(standby.address), this.store);
    const { archive, cluster, name } = await this.store.read('latest');
    const facts = await openSnapshot(archive);
    if (name !== this.saved.name || !cluster || facts.sealKeys.length !== 1) throw new Error(`read back as ${name}`);
    if (facts.nodes.length !== nodes.all.length) throw new Error(`it knows ${facts.nodes.join(', ')} only`);
    const [newest] = await this.store.list();
    if (newest?.name !== name) throw new Error(`the list begins with ${newest?.name}`);
    return `${COUNT} secrets in ${Math.round(archive.length / 1024)} KiB, index ${facts.index}, through a standby`;
  }

  async damaged(): Promise<string> {
    const archive = await buffer(chunksOf((await this.latest()).archive));
    const changed = gunzipSync(archive);
    changed[changed.length / 2]! ^= 1;
    const all: Readonly<Record<string, Buffer>> = {
      'The snapshot is truncated': archive.subarray(0, archive.length - 100),
      'The snapshot is damaged': gzipSync(changed),
      'This is not a Vault snapshot': gzipSync(Buffer.from('something else')),
    };
    for (const [refusal, damaged] of Object.entries(all)) {
      const snapshot = { ...(await this.latest()), archive: damaged };
      await refused(this.plan(snapshot), refusal);
    }
    return Object.keys(all).join(', ');
  }

  async forbidden(): Promise<string> {
    const snapshot = await this.latest();
    await refused(this.plan({ ...snapshot, cluster: { name: 'foreign', id: '0' } }), 'is from the cluster');
    const kms = new KMSClient(awsAccess(this.run.environment));
    const KeyId = (await openSnapshot(snapshot.archive)).sealKeys[0]!.split('/').at(-1)!;
    await kms.send(new DisableKeyCommand({ KeyId }));
    await refused(this.plan(snapshot), `alias/${unsealKeyAlias(this.run.environment.name)}`).finally(() =>
      kms.send(new EnableKeyCommand({ KeyId })),
    );
    return KeyId;
  }

  async inPlace(): Promise<string> {
    const vault = await this.vault();
    const was = await readValue(vault, 0);
    const written = await overwrite(vault, 0);
    this.run.secrets.push(written);
    const plan = await this.plan(await this.latest());
    const { seconds, savedAs } = await restore(plan);
    if ((await readValue(await this.vault(), 0)) !== was) throw new Error('the value of the snapshot is not back');
    if (!savedAs.endsWith(beforeRestore)) throw new Error(`what was there is called ${savedAs}`);
    if ((await this.latest()).name !== this.saved?.name) throw new Error('it is the latest now');
    await openSnapshot((await this.store.read(savedAs)).archive);
    return `open and led after ${seconds.toFixed(1)} s; ${savedAs} has what was there`;
  }

  /** For the bucket to be destroyed. AWS would refuse this: the bucket's policy lets nobody. */
  async removeAll(): Promise<string> {
    if (!this.saved) throw new Skip('no snapshot was saved');
    const Bucket = this.store.bucket;
    // It denies every removal.
    await this.s3.send(new DeleteBucketPolicyCommand({ Bucket }));
    const { Versions = [] } = await this.s3.send(new ListObjectVersionsCommand({ Bucket }));
    for (const { Key, VersionId } of Versions) {
      await this.s3.send(new DeleteObjectCommand({ Bucket, Key, VersionId, BypassGovernanceRetention: true }));
    }
    return `${Versions.length} objects`;
  }

  private async latest(): Promise<StoredSnapshot> {
    if (!this.saved) throw new Skip('no snapshot was saved');
    return this.store.read('latest');
  }

  private async plan(snapshot: StoredSnapshot) {
    const { environment } = this.run;
    return planRestore({
      ...targetOf(environment),
      io: new FakeIo(),
      vault: await this.vault(),
      snapshot,
      store: this.store,
      fromOtherCluster: false,
    });
  }

  /** Whichever node leads. */
  private async vault(): Promise<VaultClient> {
    return this.clientOf((await this.run.nodes.leader()).address);
  }

  private clientOf(address: string): VaultClient {
    return new VaultClient(address, this.run.authority.pem, this.run.root.token);
  }
}

/** @throws Error unless it is refused, with these words. */
async function refused(work: Promise<unknown>, words: string): Promise<void> {
  const said = await work.then(
    () => 'nothing',
    ({ message }: Error) => message,
  );
  if (!said.includes(words)) throw new Error(`it should be refused with '${words}', and says: ${said}`);
}

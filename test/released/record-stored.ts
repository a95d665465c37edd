import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { generateKey } from 'openpgp';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { holdCeremony } from '../../toolkit/deploy/init/ceremony';
import { checkKey } from '../../toolkit/deploy/init/holder-keys';
import { RecordFile } from '../../toolkit/deploy/init/record';
import { ShareStore } from '../../toolkit/deploy/init/share-store';
import { readStatus } from '../../toolkit/operate/secrets/secrets';
import { openSnapshot } from '../../toolkit/operate/snapshot/archive';
import { beforeRestore, SnapshotStore } from '../../toolkit/operate/snapshot/store';
import { metadata, vaultStub } from '../cli/vault-stub';
import { targetOf } from '../context';
import { example } from '../example/project';
import { snapshotStoreStub } from '../servers/aws-stub';
import { useAws } from '../servers/moto';
import { FakeVault } from '../toolkit/deploy/init/fake-vault';
import { appliedStack } from './applied-stack';
import { listPath } from './lists';
import { secretsManagerStub } from './secrets-manager-stub';

/** Returns what this checkout stores, by running its code against stubs. @param stacks Of the example project. */
export async function storedData(stacks: readonly SynthesizedStack[]) {
  return {
    snapshots: await snapshots(),
    ...(await ceremony()),
    secrets: await secretMetadata(stacks),
    applies: await applies(),
  };
}

async function snapshots() {
  const [prod, dr] = ['prod', 'dr'].map((name) => example.environments.find((one) => one.name === name));
  const { aws, address, stop } = await snapshotStoreStub();
  useAws(address);
  const archive = readFileSync(listPath('snapshot.tar.gz'));
  const store = SnapshotStore.of(targetOf(prod!));
  const cluster = { id: 'c1', name: 'vault-prod' };
  await store.add(archive, cluster, '', new Date('2026-11-22T01:00:00Z'));
  await store.add(archive, cluster, beforeRestore, new Date('2026-11-23T09:30:00Z'));
  await stop();
  const objects = [...aws.objects].map(([key, { headers }]) => [
    key,
    Object.fromEntries(Object.entries(headers).filter(([name]) => name.startsWith('x-amz-meta-'))),
  ]);
  const buckets = { prod: store.bucket, dr: SnapshotStore.of(targetOf(dr!), prod).bucket };
  return { buckets, objects: Object.fromEntries(objects), facts: await openSnapshot(archive) };
}

/** Holds a ceremony with keys that are thrown away, so that nobody can decrypt the shares. */
async function ceremony() {
  const holders = [];
  for (const name of ['admin', 'devops']) {
    const { publicKey } = await generateKey({
      type: 'ecc',
      curve: 'curve25519Legacy',
      userIDs: [{ name }],
      format: 'object',
    });
    holders.push(await checkKey(name, publicKey.getFingerprint().toUpperCase(), publicKey.armor()));
  }
  const { secrets, address, stop } = await secretsManagerStub();
  useAws(address);
  const folder = mkdtempSync(join(tmpdir(), 'released-'));
  const record = new RecordFile(join(folder, 'local.json'));
  const vault = new FakeVault();
  const written = () => JSON.parse(readFileSync(record.path, 'utf8'));
  let interrupted: unknown;
  await holdCeremony({
    ...{ environment: 'local', vault, holders, threshold: 2, record },
    store: new ShareStore({ region: 'ap-southeast-1' }),
    configure: async () => {},
    proveLogin: async () => ({ proven: 'ci-apply' }),
    onStep: (step: string) => {
      if (step === 'store') interrupted = written();
    },
  });
  await stop();
  const records = { interrupted, ended: written() };
  rmSync(folder, { recursive: true });
  return { shares: secrets, records };
}

/** Each different metadata that the stacks of `local` write, with what the commit reads from it. */
async function secretMetadata(stacks: readonly SynthesizedStack[]) {
  const found = new Map<string, object>();
  for (const stack of stacks.filter(({ name }) => name.startsWith('local-'))) {
    for (const { config } of stack.resources('vault_generic_endpoint')) {
      if (!String(config['path']).includes('/metadata/')) continue;
      const labels = JSON.parse(String(config['data_json'])).custom_metadata;
      const { vault, stop } = await vaultStub(() => metadata(labels, 1));
      const status = await readStatus(vault, { path: 'kv/a', mount: 'kv', name: 'a', stack: stack.name });
      await stop();
      const sources = [...new Set(labels.fields.match(/(?<==)[a-z-]+/g))].sort();
      const read = { fields: status.fields, class: status.class, limitDays: status.limitDays };
      found.set(`${Object.keys(labels)} ${sources}`, { labels, read });
    }
  }
  return [...found.values()];
}

/** The objects that a complete apply adds to the state bucket. */
async function applies() {
  const { stack, records, objects, stop } = await appliedStack();
  const states = [...objects.keys()];
  await records.applying(stack, await records.inputsOf(stack), async () => {});
  await stop();
  const added = [...objects].filter(([path]) => !states.includes(path));
  return Object.fromEntries(added.map(([path, { body }]) => [path, String(body)]));
}

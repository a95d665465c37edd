// Writes what a commit stores, by running the code of a checkout of it against stubs. See README.md.
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { generateKey } from 'openpgp';
import { runProgram } from '../../synth/run-program';
import { metadata, vaultStub } from '../cli/vault-stub';
import { snapshotStoreStub } from '../servers/aws-stub';
import { useAws } from '../servers/moto';
import { listPath, writeList } from './lists';
import { secretsManagerStub } from './secrets-manager-stub';

const [checkout, commit] = [resolve(process.argv[2]!), process.argv[3]!];

/** Loads the first of several files that the checkout has. The commits have different layouts. */
const load = (...files: readonly string[]) =>
  require(files.map((file) => join(checkout, `${file}.ts`)).find(existsSync)!);

async function snapshots() {
  const { SnapshotStore, beforeRestore } = load('cli/snapshot/store', 'operations/snapshots/store');
  const { openSnapshot } = load('cli/snapshot/archive', 'operations/snapshots/archive');
  const environments: { name: string }[] = load('environments/index').loadEnvironments();
  const [prod, dr] = ['prod', 'dr'].map((name) => environments.find((one) => one.name === name));
  const { aws, address, stop } = await snapshotStoreStub();
  useAws(address);
  const archive = readFileSync(listPath('snapshot.tar.gz'));
  const store = SnapshotStore.of(prod);
  const cluster = { id: 'c1', name: 'vault-prod' };
  await store.add(archive, cluster, '', new Date('2026-11-22T01:00:00Z'));
  await store.add(archive, cluster, beforeRestore, new Date('2026-11-23T09:30:00Z'));
  await stop();
  const objects = [...aws.objects].map(([key, { headers }]) => [
    key,
    Object.fromEntries(Object.entries(headers).filter(([name]) => name.startsWith('x-amz-meta-'))),
  ]);
  const buckets = { prod: store.bucket, dr: SnapshotStore.of(prod, dr).bucket };
  return { buckets, objects: Object.fromEntries(objects), facts: openSnapshot(archive) };
}

/** Holds a ceremony with keys that are thrown away, so that nobody can decrypt the shares. */
async function ceremony() {
  const part = (name: string) => load(`cli/init/${name}`, `operations/ceremony/${name}`);
  const { FakeVault } = load('test/cli/init/fake-vault', 'test/operations/ceremony/fake-vault');
  const holders = [];
  for (const name of ['admin', 'devops']) {
    const { publicKey } = await generateKey({
      type: 'ecc',
      curve: 'curve25519Legacy',
      userIDs: [{ name }],
      format: 'object',
    });
    holders.push(await part('holder-keys').checkKey(name, publicKey.getFingerprint().toUpperCase(), publicKey.armor()));
  }
  const { secrets, address, stop } = await secretsManagerStub();
  useAws(address);
  const folder = mkdtempSync(join(tmpdir(), 'released-'));
  const record = new (part('record').RecordFile)(join(folder, 'local.json'));
  const vault = new FakeVault();
  const written = () => JSON.parse(readFileSync(record.path, 'utf8'));
  let interrupted: unknown;
  await part('ceremony').holdCeremony({
    ...{ environment: 'local', address: vault.address, vault, holders, threshold: 2, record },
    secretOf: (holder: string) => load('stacks/names').recoveryShareName('local', holder),
    store: new (part('share-store').ShareStore)({ region: 'ap-southeast-1' }),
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
async function secretMetadata() {
  const { stacks } = load('synth/synthesize', 'main').synthesize();
  const reader = load('cli/secrets', 'operations/secrets/kept-secret');
  const found = new Map<string, object>();
  for (const stack of stacks.filter(({ name }: { name: string }) => name.startsWith('local-'))) {
    for (const { config } of stack.resources('vault_generic_endpoint')) {
      if (!config.path.includes('/metadata/')) continue;
      const labels = JSON.parse(config.data_json).custom_metadata;
      const { vault, stop } = await vaultStub(() => metadata(labels, 1));
      const status = await (reader.readStatus ?? reader.readKept)(vault, { mount: 'kv', name: 'secret' });
      await stop();
      const sources = [...new Set(labels.fields.match(/(?<==)[a-z-]+/g))].sort();
      const read = { fields: status.fields, class: status.class, limitDays: status.limitDays ?? status.rotationDays };
      found.set(`${Object.keys(labels)} ${sources}`, { labels, read });
    }
  }
  return [...found.values()];
}

runProgram(async () => {
  process.chdir(checkout);
  const stored = { snapshots: await snapshots(), ...(await ceremony()), secrets: await secretMetadata() };
  writeList(`${commit}/stored.json`, `${JSON.stringify(stored, null, 2)}\n`);
});

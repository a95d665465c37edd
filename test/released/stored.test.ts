import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { readMessage } from 'openpgp';
import { refusalsSince } from '../../checks/changes/refusals';
import { readRecord } from '../../synth/record';
import { holdCeremony } from '../../toolkit/deploy/init/ceremony';
import { phaseOf, RecordFile } from '../../toolkit/deploy/init/record';
import { ShareStore } from '../../toolkit/deploy/init/share-store';
import { readStatus } from '../../toolkit/operate/secrets/secrets';
import { SnapshotStore } from '../../toolkit/operate/snapshot/store';
import { synthesizeAll } from '../all-stacks';
import { runProgram } from '../cli/run-program';
import { metadata, vaultStub } from '../cli/vault-stub';
import { restoreAfterEach } from '../conditions';
import { targetOf } from '../context';
import { example } from '../example/project';
import { snapshotStoreStub } from '../servers/aws-stub';
import { awsVariables, useAws } from '../servers/moto';
import { FakeVault } from '../toolkit/deploy/init/fake-vault';
import { Folder } from '../toolkit/review/check/small-project';
import { appliedStack } from './applied-stack';
import { commitsWith, listPath, readList } from './lists';
import { storedData } from './record-stored';
import { secretsManagerStub } from './secrets-manager-stub';

restoreAfterEach();

const stubs: { stop: () => unknown }[] = [];
afterEach(() => Promise.all(stubs.splice(0).map(({ stop }) => stop())));
async function started<Stub extends (typeof stubs)[number]>(stub: Promise<Stub>): Promise<Stub> {
  stubs.push(await stub);
  return stub;
}

describe.each(commitsWith('stored.json'))('what commit %s has stored', (commit) => {
  const { snapshots, shares, records, secrets } = JSON.parse(readList(`${commit}/stored.json`));

  /** A Vault that the commit has initialized, with its record. */
  async function ceremonyWith(written: object, stored = {}) {
    const manager = await started(secretsManagerStub(stored));
    useAws(manager.address);
    const record = new RecordFile(join(mkdtempSync(join(tmpdir(), 'released-')), 'local.json'));
    writeFileSync(record.path, JSON.stringify(written));
    const vault = Object.assign(new FakeVault(), { initialized: true });
    const store = new ShareStore({ region: 'ap-southeast-1' });
    return { manager, target: { environment: 'local', vault, record, store, holders: [] } };
  }

  test('its snapshots are found in their buckets, and the latest is verified', async () => {
    const [prod, dr] = ['prod', 'dr'].map((name) => example.environments.find((one) => one.name === name)!);
    const { aws, address } = await started(snapshotStoreStub());
    useAws(address);
    expect({
      prod: SnapshotStore.of(targetOf(prod!)).bucket,
      dr: SnapshotStore.of(targetOf(dr), prod!).bucket,
    }).toEqual(snapshots.buckets);
    const body = readFileSync(listPath('snapshot.tar.gz'));
    for (const key of Object.keys(snapshots.objects)) aws.objects.set(key, { body, headers: snapshots.objects[key] });
    aws.key = { KeyId: snapshots.facts.sealKeys[0].split('/')[1], KeyState: 'Enabled' };
    const json = async (command: string) =>
      JSON.parse((await runProgram(['snapshot', command, 'prod', '--json'])).stdout);
    expect(await json('list')).toMatchObject([{ name: '20261123_093000-before-restore' }, { name: '20261122_010000' }]);
    expect(await json('verify')).toMatchObject({
      name: '20261122_010000',
      cluster: { id: 'c1', name: 'vault-prod' },
      ...snapshots.facts,
    });
  });

  test('a holder gets their recovery share, encrypted for the key that the record names', async () => {
    const { address } = await started(secretsManagerStub(shares));
    const args = ['recovery', 'verify', 'local', '--holder', 'admin', '--ciphertext'];
    const { status, stdout, stderr } = await runProgram(args, awsVariables(address));
    expect([status, stderr]).toEqual([0, '']);
    const message = await readMessage({ armoredMessage: stdout });
    expect(message.getEncryptionKeyIDs().map((id) => id.toHex())).toEqual(records.ended.shares[0].encryptionKeyIds);
  });

  test('the record of a ceremony that has ended is read completely, and names the stored shares', async () => {
    const { target } = await ceremonyWith(records.ended, shares);
    expect(target.record.read()).toEqual(records.ended);
    expect(await phaseOf(target)).toBe('ended');
    for (const { secret, sha256 } of records.ended.shares) expect(await target.store.version(secret)).toBe(sha256);
  });

  test('an interrupted ceremony continues, and stores the shares as the commit would have', async () => {
    const { manager, target } = await ceremonyWith(records.interrupted);
    target.vault.tokens.set('root-1', { accessor: 'accessor-1', policies: ['root'] });
    const steps = { configure: async () => {}, proveLogin: async () => ({ proven: 'ci-apply' }) };
    const ended = await holdCeremony({ ...target, ...steps, threshold: 2, token: 'root-1' });
    expect(ended).toMatchObject({ shares: records.ended.shares, endedAt: expect.any(String) });
    expect(manager.secrets).toEqual(shares);
  });

  test('the metadata of its secrets has the same fields, class and maximum age', async () => {
    expect(secrets.length).toBeGreaterThan(3);
    for (const { labels, read } of secrets) {
      const { vault } = await started(vaultStub(() => metadata(labels, 1)));
      expect(await readStatus(vault, { path: 'kv/a', mount: 'kv', name: 'a', stack: 'local' })).toMatchObject(read);
    }
  });
});

describe.each(commitsWith('addresses.json.gz'))('the records of commit %s', (commit) => {
  test('addresses.json is read completely, refuses no part of the update, and still protects a stack', () => {
    const text = String(gunzipSync(readFileSync(listPath(`${commit}/addresses.json.gz`))));
    const record = readRecord(new Folder().write({ 'addresses.json': text }).root);
    const { fields, environments } = JSON.parse(text);
    expect(record).toMatchObject({ fields, environments });
    const { stacks } = synthesizeAll();
    expect(refusalsSince(record, example.environments, stacks)).toEqual([]);
    const fewer = stacks.filter(({ name }) => name !== 'prod-tenant-kgc');
    expect(refusalsSince(record, example.environments, fewer)).toMatchObject([{ at: 'prod-tenant-kgc' }]);
  });

  test('the record of an apply shows that its stack is up to date', async () => {
    const { stack, records, put } = await started(appliedStack());
    expect(await records.upToDate([stack])).toEqual([]);
    const { applies } = JSON.parse(readList(`${commit}/stored.json`));
    for (const [path, body] of Object.entries<string>(applies)) put(path, body);
    expect(await records.upToDate([stack])).toEqual([stack.name]);
  });
});

test('the script for the next release records each kind of stored data', async () => {
  const recorded = await storedData(synthesizeAll().stacks);
  const { snapshots, shares, applies } = JSON.parse(readList('a996d0b1/stored.json'));
  expect(recorded).toMatchObject({
    snapshots,
    applies,
    records: { interrupted: { threshold: 2 }, ended: { threshold: 2 } },
  });
  expect(Object.keys(recorded.shares)).toEqual(Object.keys(shares));
  expect(recorded.secrets.length).toBeGreaterThan(3);
});

import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmdirSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { environmentNamed } from '../../../../synth/synthesize';
import { chunksOf } from '../../../../toolkit/clients/content';
import { VaultClient } from '../../../../toolkit/clients/vault';
import { saveSnapshot, transferSnapshot } from '../../../../toolkit/operate/snapshot/restore';
import { SnapshotStore } from '../../../../toolkit/operate/snapshot/store';
import { TemporaryFile } from '../../../../toolkit/operate/snapshot/temporary-file';
import { useAws } from '../../../cli/use-aws';
import { restoreAfterEach } from '../../../conditions';
import { FakeIo, targetOf } from '../../../context';
import { loadEnvironments } from '../../../example/project';
import { snapshotStoreStub } from '../../../servers/aws-stub';
import { packed, snapshotFiles } from './sample-archive';

restoreAfterEach();

let aws: Awaited<ReturnType<typeof snapshotStoreStub>>;
const servers: Server[] = [];
const prod = environmentNamed(loadEnvironments(), 'prod');

beforeAll(async () => {
  aws = await snapshotStoreStub();
});
useAws(() => aws.address);
beforeEach(() => aws.aws.objects.clear());
afterAll(async () => {
  await aws.stop();
  for (const server of servers) server.close();
});

/** A node that gives the same answer to every request for a snapshot, and records the requests. */
async function node(status: number, answer: Buffer | string, location?: string) {
  const received: { line: string; token: unknown; body: Buffer }[] = [];
  const server = createServer(async (incoming, outgoing) => {
    const body = await buffer(incoming);
    if (incoming.url?.startsWith('/v1/sys/health'))
      return outgoing.end('{"cluster_id":"c1","cluster_name":"vault-prod"}');
    received.push({ line: `${incoming.method} ${incoming.url}`, token: incoming.headers['x-vault-token'], body });
    outgoing.statusCode = status;
    if (location) outgoing.setHeader('location', `${location}/v1/sys/storage/raft/snapshot`);
    return outgoing.end(answer);
  });
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { address, received, vault: new VaultClient(address, undefined, 'token') };
}

const store = () => SnapshotStore.of(targetOf(prod));

test('a snapshot is uploaded with the identity of its cluster', async () => {
  const { vault } = await node(200, packed(snapshotFiles()));
  expect(await saveSnapshot(new FakeIo(), vault, store())).toMatchObject({ index: 38, nodes: ['vault-0'] });
  expect((await store().read('latest')).cluster).toEqual({ id: 'c1', name: 'vault-prod' });
});

test('an incomplete snapshot is not uploaded', async () => {
  const { vault } = await node(200, packed(snapshotFiles()).subarray(0, 200));
  await expect(saveSnapshot(new FakeIo(), vault, store())).rejects.toThrow('The snapshot is truncated');
  expect(aws.aws.objects.size).toBe(0);
});

test('the redirect of a standby is followed, with the token', async () => {
  const leader = await node(204, '');
  const standby = await node(307, '', leader.address);
  const archive = packed(snapshotFiles());
  await transferSnapshot(new FakeIo(), standby.vault, archive);
  expect(leader.received).toEqual([{ line: 'POST /v1/sys/storage/raft/snapshot', token: 'token', body: archive }]);
});

test('a redirect is followed also if it arrives before the end of the upload', async () => {
  const leader = await node(204, '');
  const standby = createServer((_, outgoing) => outgoing.writeHead(307, { location: leader.address }).end());
  servers.push(standby);
  await new Promise<void>((resolve) => standby.listen(0, '127.0.0.1', resolve));
  const vault = new VaultClient(`http://127.0.0.1:${(standby.address() as AddressInfo).port}`);
  const archive = randomBytes(2 ** 24);
  await transferSnapshot(new FakeIo(), vault, await TemporaryFile.of(chunksOf(archive)));
  expect(leader.received.map(({ body }) => body.equals(archive))).toEqual([true]);
});

test('a folder that cannot hold the snapshot is named, and a usable one stays empty', async () => {
  const { vault } = await node(200, packed(snapshotFiles()));
  const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
  process.env['TMPDIR'] = folder;
  await saveSnapshot(new FakeIo(), vault, store());
  rmdirSync(folder);
  await expect(saveSnapshot(new FakeIo(), vault, store())).rejects.toThrow(
    `${folder} cannot hold the snapshot (ENOENT). Set TMPDIR to a folder with enough space.`,
  );
});

test('the address of an unreachable leader is in the message', async () => {
  const standby = await node(307, '', 'http://127.0.0.1:1');
  await expect(transferSnapshot(new FakeIo(), standby.vault)).rejects.toThrow(
    'Vault at http://127.0.0.1:1 does not answer',
  );
});

test('a redirect from HTTPS to HTTP is not followed', async () => {
  const client = new VaultClient('https://127.0.0.1:1', undefined, 'token');
  expect(() => Reflect.apply(Reflect.get(client, 'redirectedTo'), client, ['http://127.0.0.1:2'])).toThrow(
    'Not followed: the token would be sent without TLS.',
  );
});

test('a refusal names the persona that the token needs', async () => {
  const { vault } = await node(403, '{"errors":["1 error occurred:\\n\\t* permission denied\\n\\n"]}');
  await expect(transferSnapshot(new FakeIo(), vault)).rejects.toThrow(
    /^Vault refuses GET sys\/storage\/raft\/snapshot: 403 1 error occurred: \* permission denied\. The token needs the persona break-glass\.$/,
  );
});

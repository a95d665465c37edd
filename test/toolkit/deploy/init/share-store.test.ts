import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { ShareStore, untilStored } from '../../../../toolkit/deploy/init/share-store';

interface Asked {
  readonly action: string;
  readonly body: Readonly<Record<string, unknown>>;
}
const asked: Asked[] = [];
let answer: object | { readonly __type: string; readonly message: string };
const server = createServer(async (request, response) => {
  const action = String(request.headers['x-amz-target']).split('.').at(-1)!;
  asked.push({ action, body: (await json(request)) as Asked['body'] });
  response.writeHead('__type' in answer ? 400 : 200, { 'content-type': 'application/x-amz-json-1.1' });
  response.end(JSON.stringify(answer));
});
let store: ShareStore;
beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  store = new ShareStore({ region: 'eu-west-1', endpoint, credentials: { accessKeyId: 'a', secretAccessKey: 'b' } });
});
beforeEach(() => {
  asked.length = 0;
  answer = {};
});
afterAll(() => {
  server.closeAllConnections();
  server.close();
});

const PROBE = 'strongroom-proves-that-it-may-write';
const SHA = 'a'.repeat(64);

test('the id of the current version identifies the share, without reading it', async () => {
  answer = { VersionIdsToStages: { [PROBE]: ['AWSPREVIOUS'], [SHA]: ['AWSCURRENT'] } };
  expect(await store.version('s')).toBe(SHA);
  expect(asked.map(({ action }) => action)).toEqual(['DescribeSecret']);
});

test('an empty secret has no share, and neither has one with only the test of the permission', async () => {
  expect(await store.version('s')).toBeUndefined();
  answer = { VersionIdsToStages: { [PROBE]: ['AWSCURRENT'] } };
  expect(await store.version('s')).toBeUndefined();
});

test('a secret that is scheduled for deletion is refused', async () => {
  answer = { DeletedDate: 1 };
  await expect(store.version('s')).rejects.toThrow('The secret s is scheduled for deletion. Restore it first.');
});

test('the id of the written version is the hash of the share, so that a second write changes nothing', async () => {
  await store.write('s', 'ciphertext', SHA);
  expect(asked).toEqual([
    { action: 'PutSecretValue', body: { SecretId: 's', ClientRequestToken: SHA, SecretString: 'ciphertext' } },
  ]);
});

test('the permission to write is tested with a text that is not a share', async () => {
  await store.proveWritable('s');
  expect(asked).toMatchObject([{ action: 'PutSecretValue', body: { ClientRequestToken: PROBE } }]);
});

test('an error of AWS names the secret and the action', async () => {
  answer = { __type: 'EncryptionFailure', message: 'the key is disabled' };
  await expect(store.proveWritable('s')).rejects.toThrow(
    'The secret s cannot be written: EncryptionFailure: the key is disabled',
  );
  await expect(store.read('s')).rejects.toThrow('The secret s cannot be read: EncryptionFailure');
  answer = { __type: 'ResourceNotFoundException', message: "Secrets Manager can't find the specified secret." };
  await expect(store.version('s')).rejects.toThrow('The secret s does not exist. Apply the seal stack first.');
});

test('the holder of an empty secret gets the command that writes the share', async () => {
  answer = {
    __type: 'ResourceNotFoundException',
    message: "Secrets Manager can't find the specified secret value for staging label: AWSCURRENT",
  };
  await expect(store.read('s')).rejects.toThrow('The secret s has no share yet. strongroom init writes it.');
  answer = { SecretString: 'No share', VersionId: PROBE };
  await expect(store.read('s')).rejects.toThrow('The secret s has no share yet. strongroom init writes it.');
});

test('a share that Secrets Manager shows late is waited for, and one that it never shows is an error', async () => {
  const shown = [undefined, 'earlier', SHA];
  const late = { version: async () => shown.shift() };
  await untilStored(late, { secret: 's', version: SHA });
  expect(shown).toEqual([]);
  await expect(untilStored(late, { secret: 's', version: SHA }, 0)).rejects.toThrow(
    'The secret s does not have the share that was written.',
  );
});

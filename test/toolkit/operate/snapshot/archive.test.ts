import { gunzipSync, gzipSync } from 'node:zlib';
import { openSnapshot } from '../../../../toolkit/operate/snapshot/archive';
import { packed, sealKey, snapshotFiles } from './sample-archive';

test('a snapshot contains its index, its nodes, and the ARN of its unseal key', async () => {
  expect(await openSnapshot(packed(snapshotFiles()))).toEqual({
    index: 38,
    term: 3,
    version: 1,
    size: 9,
    nodes: ['vault-0'],
    sealKeys: [sealKey],
  });
});

test('the unseal key can be a multi-Region key', async () => {
  const key = 'arn:aws:kms:ap-southeast-1:111122223333:key/mrk-13a1e7ae2e6e4e3b914962593a2f1519';
  const sealed = Buffer.concat([Buffer.from(`P${key}*\``), Buffer.from('f861ecb5')]);
  expect((await openSnapshot(packed({ ...snapshotFiles(), 'SHA256SUMS.sealed': sealed }))).sealKeys).toEqual([key]);
});

test.each([1, 20, 100])('a snapshot without its last %s bytes is refused', async (missing) => {
  const whole = packed(snapshotFiles());
  await expect(openSnapshot(whole.subarray(0, whole.length - missing))).rejects.toThrow('The snapshot is truncated');
});

test('a snapshot with an incomplete file is refused', async () => {
  const tar = gunzipSync(packed(snapshotFiles()));
  await expect(openSnapshot(gzipSync(tar.subarray(0, 600)))).rejects.toThrow(
    'The snapshot is truncated: meta.json is incomplete.',
  );
});

test.each(['meta.json', 'state.bin'])('a snapshot with a damaged %s is refused', async (name) => {
  const files = snapshotFiles();
  files[name]![0]! ^= 1;
  await expect(openSnapshot(packed(files))).rejects.toThrow(
    `The snapshot is damaged: ${name} does not match its checksum.`,
  );
});

test.each(['meta.json', 'state.bin', 'SHA256SUMS', 'SHA256SUMS.sealed'])(
  'a snapshot without %s is refused',
  async (name) => {
    const { [name]: _, ...files } = snapshotFiles();
    await expect(openSnapshot(packed(files))).rejects.toThrow('This is not a Vault snapshot.');
  },
);

test('a snapshot without the checksum of a file is refused', async () => {
  const files = snapshotFiles();
  const [first] = files['SHA256SUMS']!.toString().split('\n');
  await expect(openSnapshot(packed({ ...files, SHA256SUMS: Buffer.from(`${first}\n`) }))).rejects.toThrow(
    'The snapshot is damaged',
  );
});

test.each<[string, Buffer]>([
  ['plain text', Buffer.from('{"errors":["permission denied"]}')],
  ['compressed text', gzipSync('not an archive\n'.repeat(100))],
  ['nothing', Buffer.alloc(0)],
  ['another archive', packed({ 'notes.txt': Buffer.from('hello') })],
])('%s is not a snapshot', async (_, bytes) => {
  await expect(openSnapshot(bytes)).rejects.toThrow(/not a Vault snapshot|truncated/);
});

test('a snapshot with a damaged header is refused', async () => {
  const tar = gunzipSync(packed(snapshotFiles()));
  tar[tar.indexOf('state.bin') + 100]! ^= 1;
  await expect(openSnapshot(gzipSync(tar))).rejects.toThrow('The snapshot is damaged after meta.json.');
});

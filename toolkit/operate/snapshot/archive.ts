import { createHash } from 'node:crypto';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { extract } from 'tar-stream';
import { UserError } from '../../../constructs/user-error';
import { type Content, chunksOf } from '../../clients/content';

/** Metadata in a snapshot. */
export interface SnapshotFacts {
  /** Index of the last Raft log entry. */
  readonly index: number;
  readonly term: number;
  /** Version of the snapshot format. */
  readonly version: number;
  /** Size of Vault's data in bytes, uncompressed. */
  readonly size: number;
  /** Raft node IDs of the cluster. */
  readonly nodes: readonly string[];
  /** ARNs of the KMS keys that can unseal the data. */
  readonly sealKeys: readonly string[];
}

const keyArns = /arn:aws[\w-]*:kms:[\w-]+:\d{12}:key\/(mrk-[0-9a-f]{32}|[0-9a-f-]{36})/g;

/**
 * Streams a snapshot, and verifies its checksums. It is a gzipped tar with `meta.json`, `state.bin`, their checksums, and the checksums
 * encrypted by the seal, which only Vault can verify.
 *
 * @throws UserError if the snapshot is incomplete or damaged.
 */
export async function openSnapshot(archive: Content): Promise<SnapshotFacts> {
  const files = await filesIn(archive);
  const [metadata, state, checksums, sealed] = ['meta.json', 'state.bin', 'SHA256SUMS', 'SHA256SUMS.sealed'].map(
    (name) => files.get(name),
  );
  if (!metadata || !state || !checksums || !sealed?.start.length) {
    throw new UserError(`This is not a Vault snapshot. It contains ${[...files.keys()].join(', ') || 'no files'}.`);
  }
  for (const [name, { checksum }] of Object.entries({ 'meta.json': metadata, 'state.bin': state })) {
    if (!new RegExp(`^${checksum}\\s+${name}$`, 'm').test(checksums.start.toString())) {
      throw new UserError(`The snapshot is damaged: ${name} does not match its checksum.`);
    }
  }
  const {
    Version: version,
    Index: index,
    Term: term,
    Size: size,
    Configuration,
  } = JSON.parse(metadata.start.toString());
  const nodes = Configuration.Servers.map(({ ID }: { readonly ID: string }) => ID);
  return { index, term, version, size, nodes, sealKeys: [...new Set(sealed.start.toString('latin1').match(keyArns))] };
}

/** A file of the archive. */
interface ArchivedFile {
  readonly checksum: string;
  /** Its first bytes: all of each file but `state.bin`, which can have gigabytes. */
  readonly start: Buffer;
}

const keptBytes = 2 ** 18;

async function filesIn(archive: Content): Promise<ReadonlyMap<string, ArchivedFile>> {
  const files = new Map<string, ArchivedFile>();
  const entries = extract();
  let unfinished: string | undefined;
  entries.on('entry', ({ name }, entry, next) => {
    unfinished = name;
    const hash = createHash('sha256');
    let start = Buffer.alloc(0);
    entry
      // The pipeline reports it.
      .on('error', () => {})
      .on('data', (chunk) => {
        hash.update(chunk as Buffer);
        if (start.length < keptBytes) start = Buffer.concat([start, chunk as Buffer]);
      })
      .on('end', () => {
        files.set(name, { checksum: hash.digest('hex'), start });
        unfinished = undefined;
        next();
      });
  });
  await pipeline(chunksOf(archive), createGunzip({ chunkSize: 2 ** 16 }), entries).catch(({ code, message }) => {
    if (code === 'Z_BUF_ERROR') throw new UserError(`The snapshot is truncated after ${archive.length} bytes.`);
    if (message === 'incorrect header check') {
      throw new UserError('This is not a Vault snapshot: it is not compressed with gzip.');
    }
    if (code === 'Z_DATA_ERROR') throw new UserError(`The snapshot is damaged: ${message}.`);
    if (code) throw new UserError(`The snapshot cannot be read: ${message}.`);
    if (unfinished) throw new UserError(`The snapshot is truncated: ${unfinished} is incomplete.`);
    if (files.size > 0) throw new UserError(`The snapshot is damaged after ${[...files.keys()].at(-1)}.`);
    throw new UserError('This is not a Vault snapshot: it is not a tar archive.');
  });
  return files;
}

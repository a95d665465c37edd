import { createHash } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import { extract } from 'tar-stream';
import { UserError } from '../../constructs/user-error';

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
 * Reads a snapshot, and verifies its checksums. It is a gzipped tar with `meta.json`, `state.bin`, their checksums, and the checksums
 * encrypted by the seal, which only Vault can verify.
 *
 * @throws UserError if the snapshot is incomplete or damaged.
 */
export async function openSnapshot(archive: Buffer): Promise<SnapshotFacts> {
  const files = await filesIn(decompress(archive));
  const [metadata, state, checksums, sealed] = ['meta.json', 'state.bin', 'SHA256SUMS', 'SHA256SUMS.sealed'].map(
    (name) => files.get(name),
  );
  if (!metadata || !state || !checksums || !sealed?.length) {
    throw new UserError(`This is not a Vault snapshot. It contains ${[...files.keys()].join(', ') || 'no files'}.`);
  }
  for (const [name, content] of Object.entries({ 'meta.json': metadata, 'state.bin': state })) {
    const checksum = createHash('sha256').update(content).digest('hex');
    if (!new RegExp(`^${checksum}\\s+${name}$`, 'm').test(checksums.toString())) {
      throw new UserError(`The snapshot is damaged: ${name} does not match its checksum.`);
    }
  }
  const { Version: version, Index: index, Term: term, Size: size, Configuration } = JSON.parse(metadata.toString());
  const nodes = Configuration.Servers.map(({ ID }: { readonly ID: string }) => ID);
  return { index, term, version, size, nodes, sealKeys: [...new Set(sealed.toString('latin1').match(keyArns))] };
}

function decompress(archive: Buffer): Buffer {
  try {
    return gunzipSync(archive);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'Z_BUF_ERROR') throw new UserError(`The snapshot is truncated after ${archive.length} bytes.`);
    if (code === 'Z_DATA_ERROR') throw new UserError('This is not a Vault snapshot: it is not compressed with gzip.');
    throw new UserError(`The snapshot cannot be decompressed: ${message}.`);
  }
}

async function filesIn(tar: Buffer): Promise<ReadonlyMap<string, Buffer>> {
  const files = new Map<string, Buffer>();
  const entries = extract();
  let unfinished: string | undefined;
  entries.end(tar);
  try {
    for await (const entry of entries) {
      unfinished = entry.header.name;
      const chunks: Buffer[] = [];
      for await (const chunk of entry) chunks.push(chunk as Buffer);
      // A single chunk is a view of `tar`. Vault's data can have gigabytes, so it is not copied.
      files.set(unfinished, chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks));
      unfinished = undefined;
    }
  } catch {
    if (unfinished) throw new UserError(`The snapshot is truncated: ${unfinished} is incomplete.`);
    if (files.size > 0) throw new UserError(`The snapshot is damaged after ${[...files.keys()].at(-1)}.`);
    throw new UserError('This is not a Vault snapshot: it is not a tar archive.');
  }
  return files;
}

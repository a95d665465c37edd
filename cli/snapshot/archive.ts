import { createHash } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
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
export function openSnapshot(archive: Buffer): SnapshotFacts {
  const files = filesIn(decompress(archive));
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

/** @see https://pubs.opengroup.org/onlinepubs/9799919799/utilities/pax.html#tag_20_94_13_06 */
function filesIn(tar: Buffer): ReadonlyMap<string, Buffer> {
  const files = new Map<string, Buffer>();
  const text = (at: number, length: number) => tar.toString('latin1', at, at + length).replace(/\0.*$/s, '');
  for (let at = 0; at + 512 <= tar.length && tar[at] !== 0; ) {
    const name = text(at, 100);
    // In octal. Sizes of 8 GiB and more are binary numbers, marked by the first bit.
    const size = tar[at + 124]! & 0x80 ? tar.readUIntBE(at + 130, 6) : Number.parseInt(text(at + 124, 12), 8);
    const end = at + 512 + size;
    if (!(end <= tar.length)) throw new UserError(`The snapshot is truncated: ${name} is incomplete.`);
    files.set(name, tar.subarray(at + 512, end));
    at += 512 + Math.ceil(size / 512) * 512;
  }
  return files;
}

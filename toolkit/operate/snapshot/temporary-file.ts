import { randomUUID } from 'node:crypto';
import { closeSync, openSync, read, unlinkSync, writeFile } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { UserError } from '../../../constructs/user-error';
import type { Streamed } from '../../clients/content';

const chunkBytes = 64 * 1024;

/** A file without a name, in the folder for temporary files. Its space is free when the process ends, also if it is killed. */
export class TemporaryFile implements Streamed {
  private constructor(
    private readonly descriptor: number,
    readonly length: number,
  ) {}

  /** @throws UserError if the folder is full, or cannot be written. */
  static async of(chunks: AsyncIterable<Buffer>): Promise<TemporaryFile> {
    const descriptor = create();
    let length = 0;
    try {
      for await (const chunk of chunks) {
        await promisify(writeFile)(descriptor, chunk).catch(refuse);
        length += chunk.length;
      }
    } catch (error) {
      closeSync(descriptor);
      throw error;
    }
    return new TemporaryFile(descriptor, length);
  }

  async *chunks(): AsyncIterable<Buffer> {
    for (let position = 0; position < this.length; ) {
      const chunk = Buffer.allocUnsafe(chunkBytes);
      const { bytesRead } = await promisify(read)(this.descriptor, chunk, 0, chunkBytes, position);
      if (bytesRead === 0) throw new Error('The temporary file is shorter than what was written.');
      position += bytesRead;
      yield chunk.subarray(0, bytesRead);
    }
  }
}

function create(): number {
  const path = join(tmpdir(), `strongroom-${randomUUID()}`);
  try {
    const descriptor = openSync(path, 'wx+', 0o600);
    unlinkSync(path);
    return descriptor;
  } catch (error) {
    return refuse(error as Error);
  }
}

function refuse({ code }: NodeJS.ErrnoException): never {
  throw new UserError(`${tmpdir()} cannot hold the snapshot (${code}). Set TMPDIR to a folder with enough space.`);
}

import { type Content, chunksOf, type Streamed } from '../../clients/content';
import { MiB } from '../../input/read-input';
import type { Io } from '../../io';

const intervalSeconds = 10;

/** Passes chunks on, and reports how many bytes have passed while that takes long. @param what Such as `Downloaded`. */
export async function* reported(
  io: Io | undefined,
  what: string,
  chunks: AsyncIterable<Buffer>,
  total?: number,
): AsyncIterable<Buffer> {
  let [bytes, last] = [0, Date.now()];
  for await (const chunk of chunks) {
    yield chunk;
    bytes += chunk.length;
    if (Date.now() - last < intervalSeconds * 1000) continue;
    last = Date.now();
    io?.info(`${what} ${Math.floor(bytes / MiB)}${total ? ` of ${Math.ceil(total / MiB)}` : ''} MiB`);
  }
}

/** The same bytes, {@link reported} whenever they are read. */
export function reporting(io: Io | undefined, what: string, content: Content): Streamed {
  return { length: content.length, chunks: () => reported(io, what, chunksOf(content), content.length) };
}

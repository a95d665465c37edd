/** Bytes that may be too many for memory. They can be read several times. */
export interface Streamed {
  readonly length: number;
  chunks(): AsyncIterable<Buffer>;
}

export type Content = Buffer | Streamed;

export async function* chunksOf(content: Content): AsyncIterable<Buffer> {
  if (Buffer.isBuffer(content)) yield content;
  else yield* content.chunks();
}

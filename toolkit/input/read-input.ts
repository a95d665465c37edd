import { isUtf8 } from 'node:buffer';
import { closeSync, openSync, readSync } from 'node:fs';
import { UserError } from '../../constructs/user-error';

export const KiB = 1024;
export const MiB = 1024 * KiB;

/** The most that a reader accepts. More is refused before it is in memory. */
export interface Limit {
  readonly bytes: number;
  /** What is read, for messages: `a policy`. */
  readonly of: string;
}

/** The exact content of a file or of standard input. No error of this module quotes the content, so it can be a secret. */
export interface Input {
  /** For messages: `'app.hcl'` or `Standard input`. */
  readonly name: string;
  readonly bytes: Buffer;
}

export type Encoding = 'UTF-8' | 'UTF-8 with a byte order mark' | 'UTF-16LE' | 'UTF-16BE';

/** A line without its line end, or the reason why it is not text. `number` starts at 1. */
export type Line = { readonly number: number } & ({ readonly text: string } | { readonly error: UserError });

export type Stream = AsyncIterable<Buffer | string>;

const standardInput = 'Standard input';
const fileErrors: Record<string, string> = {
  ENOENT: 'does not exist. Check its name.',
  ENOTDIR: 'does not exist. Check its name.',
  EISDIR: 'is a folder. Name a file.',
  EACCES: 'cannot be read. Check its permissions.',
};

/** Reads a file, or a pipe such as `<(gpg --decrypt …)`. Throws a `UserError` if it cannot be read or exceeds the limit. */
export function readFileInput(file: string, limit: Limit): Input {
  const name = `'${file}'`;
  const chunks: Buffer[] = [];
  let descriptor: number | undefined;
  try {
    descriptor = openSync(file, 'r');
    // A pipe reports no size, so the bytes are counted.
    for (let size = 0; size <= limit.bytes; ) {
      const chunk = Buffer.allocUnsafe(64 * KiB);
      const length = readSync(descriptor, chunk);
      if (length === 0) return { name, bytes: Buffer.concat(chunks) };
      chunks.push(Buffer.from(chunk.subarray(0, length)));
      size += length;
    }
  } catch (error) {
    const { code = 'unknown error' } = error as NodeJS.ErrnoException;
    throw new UserError(`${name} ${fileErrors[code] ?? `cannot be read (${code}).`}`);
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
  throw tooLarge(name, limit);
}

/** Reads standard input to its end. Throws a `UserError` as soon as it exceeds the limit. */
export async function readStandardInput(limit: Limit, stream: Stream): Promise<Input> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream) {
    chunks.push(Buffer.from(chunk));
    size += chunks.at(-1)!.length;
    if (size > limit.bytes) throw tooLarge(standardInput, limit);
  }
  return { name: standardInput, bytes: Buffer.concat(chunks) };
}

/** Returns the text of the clean file: no byte order mark, and `\n` for CRLF. Throws a `UserError` unless it is UTF-8 or UTF-16. */
export function textOf(input: Input): string {
  return exactTextOf(input).replaceAll('\r\n', '\n');
}

/** Like `textOf`, but keeps the line ends. Use it for a value that is stored. */
export function exactTextOf({ name, bytes }: Input): string {
  return decode(name, bytes, encodingOf(bytes), 1);
}

/** Detects UTF-16 by its byte order mark, or by the zero byte of a first character that is ASCII. */
export function encodingOf(bytes: Buffer): Encoding {
  const [first, second, third] = bytes;
  if ((first === 0xff && second === 0xfe) || (first && second === 0)) return 'UTF-16LE';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second)) return 'UTF-16BE';
  return first === 0xef && second === 0xbb && third === 0xbf ? 'UTF-8 with a byte order mark' : 'UTF-8';
}

/** Yields each line of standard input that is not blank, as it arrives. Throws a `UserError` as soon as a line exceeds the limit. */
export async function* readLines(limit: Limit, stream: Stream): AsyncGenerator<Line> {
  let encoding: Encoding | undefined;
  let parts: Buffer[] = [];
  let size = 0;
  let number = 1;
  let unread: Buffer = Buffer.alloc(0);

  const add = (part: Buffer): void => {
    parts.push(part);
    size += part.length;
    if (size > limit.bytes) throw tooLarge(`Line ${number} of standard input`, limit);
  };
  function* endLine(): Generator<Line> {
    const bytes = Buffer.concat(parts);
    [parts, size] = [[], 0];
    try {
      const text = decode(standardInput, bytes, encoding ?? 'UTF-8', number).replace(/\r$/, '');
      if (text.trim() !== '') yield { number, text };
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      yield { number, error };
    }
    number++;
  }

  for await (const chunk of stream) {
    unread = Buffer.concat([unread, Buffer.from(chunk)]);
    if (encoding === undefined && unread.length < 2) continue;
    encoding ??= encodingOf(unread);
    const newline = Buffer.from(encoding === 'UTF-16LE' ? [10, 0] : encoding === 'UTF-16BE' ? [0, 10] : [10]);
    let start = 0;
    for (let end = unread.indexOf(newline); end >= 0; end = unread.indexOf(newline, end + 1)) {
      // In UTF-16, the same two bytes can be the halves of two other characters.
      if (end % newline.length !== 0) continue;
      add(unread.subarray(start, end));
      yield* endLine();
      start = end + newline.length;
    }
    const whole = unread.length - (unread.length % newline.length);
    add(unread.subarray(start, whole));
    unread = unread.subarray(whole);
  }
  add(unread);
  yield* endLine();
}

function decode(name: string, bytes: Buffer, encoding: Encoding, firstLine: number): string {
  const utf16 = encoding === 'UTF-16LE' || encoding === 'UTF-16BE';
  const text = utf16 ? fromUtf16(bytes, encoding) : bytes.toString('utf8');
  let invalid = -1;
  if (utf16) invalid = bytes.length % 2 === 0 ? text.search(/\p{Surrogate}/u) : text.length;
  else if (!isUtf8(bytes)) invalid = firstReplaced(bytes, text);
  const zero = text.indexOf('\0');
  if (invalid < 0 && zero < 0) return text.replace(/^\uFEFF/, '');

  const lines = text.slice(0, zero < 0 ? invalid : zero).split('\n');
  const place = `line ${firstLine + lines.length - 1}, column ${lines.at(-1)!.replace(/^\uFEFF/, '').length + 1}`;
  if (zero >= 0) throw new UserError(`${name} is not text: it has a zero byte at ${place}. Use text in UTF-8.`);
  const guess = utf16 ? '' : ' It may be Windows-1252 or Latin-1.';
  throw new UserError(`${name} is not valid ${utf16 ? 'UTF-16' : 'UTF-8'} at ${place}.${guess} Save it as UTF-8.`);
}

function fromUtf16(bytes: Buffer, encoding: Encoding): string {
  const whole = Buffer.from(bytes.subarray(0, bytes.length - (bytes.length % 2)));
  return (encoding === 'UTF-16BE' ? whole.swap16() : whole).toString('utf16le');
}

/** Returns the index of the first U+FFFD in `text` that replaces invalid bytes. The input can also contain that character itself. */
function firstReplaced(bytes: Buffer, text: string): number {
  const again = Buffer.from(text);
  const differs = again.findIndex((byte, index) => byte !== bytes[index]);
  return again.subarray(0, differs + 1).toString('utf8').length - 1;
}

function tooLarge(name: string, { bytes, of }: Limit): UserError {
  const size = bytes % MiB === 0 ? `${bytes / MiB} MiB` : bytes % KiB === 0 ? `${bytes / KiB} KiB` : `${bytes} bytes`;
  return new UserError(`${name} is larger than ${size}, the limit for ${of}. Check that it is the right input.`);
}

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import fc from 'fast-check';
import {
  exactTextOf,
  KiB,
  type Line,
  readFileInput,
  readLines,
  readStandardInput,
  textOf,
} from '../../../toolkit/input/read-input';

const limit = { bytes: KiB, of: 'a note' };
const folder = mkdtempSync(join(tmpdir(), 'read-input-'));
afterAll(() => rmSync(folder, { recursive: true }));

const encodings: Record<string, (text: string) => Buffer> = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-8 with a mark': (text) => Buffer.from(`\uFEFF${text}`),
  'UTF-16LE': (text) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'UTF-16BE': (text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
  'UTF-16LE without a mark': (text) => Buffer.from(text, 'utf16le'),
  'UTF-16BE without a mark': (text) => Buffer.from(text, 'utf16le').swap16(),
};

async function linesOf(chunks: Iterable<Buffer>): Promise<Line[]> {
  const lines: Line[] = [];
  for await (const line of readLines(limit, Readable.from(chunks))) lines.push(line);
  return lines;
}

function* endless(): Generator<Buffer> {
  for (;;) yield Buffer.alloc(100, 'a');
}

describe.each(Object.entries(encodings))('%s', (_, encode) => {
  test('gives the text of the clean file, and the exact text keeps CRLF', () => {
    const input = { name: 'x', bytes: encode('Grüße\r\n🔑 \uFFFD\r\n') };
    expect(textOf(input)).toBe('Grüße\n🔑 \uFFFD\n');
    expect(exactTextOf(input)).toBe('Grüße\r\n🔑 \uFFFD\r\n');
  });

  test('gives the same lines wherever the chunks end', async () => {
    // In UTF-16, U+0A05 beside U+0100 has the bytes of a line end.
    const bytes = encode('a\u0100\u0A05\u0100\r\n\r\n  \n🔑\nlast');
    const cuts = fc.uniqueArray(fc.nat(bytes.length)).map((list) => [0, ...list.sort((a, b) => a - b)]);
    const property = fc.asyncProperty(cuts, async (starts) => {
      expect(await linesOf(starts.map((start, index) => bytes.subarray(start, starts[index + 1])))).toEqual([
        { number: 1, text: 'a\u0100\u0A05\u0100' },
        { number: 4, text: '🔑' },
        { number: 5, text: 'last' },
      ]);
    });
    await fc.assert(property, { seed: 1, numRuns: 40 });
  });
});

test.each([
  [Buffer.from('one\nhunter\xe42', 'latin1'), 'UTF-8 at line 2, column 7. It may be Windows-1252 or Latin-1.'],
  [Buffer.from([0xef, 0xbf, 0xbd, 0xef, 0xbf, 0x41]), 'UTF-8 at line 1, column 2. It may be Windows-1252 or Latin-1.'],
  [Buffer.from('\uFEFFab\ud800c', 'utf16le'), 'UTF-16 at line 1, column 3.'],
  [Buffer.from([0xff, 0xfe, 0x61, 0, 0x62]), 'UTF-16 at line 1, column 2.'],
])('invalid bytes are refused by position, and not quoted (%#)', (bytes, reason) => {
  expect(() => textOf({ name: "'a'", bytes })).toThrow(new Error(`'a' is not valid ${reason} Save it as UTF-8.`));
});

test('a binary file and UTF-32 are not text', () => {
  expect(() => textOf({ name: 'x', bytes: Buffer.from('PK\x03\x04\0') })).toThrow('zero byte at line 1, column 5');
  expect(() => textOf({ name: 'x', bytes: Buffer.from([0xff, 0xfe, 0, 0, 97, 0, 0, 0]) })).toThrow('is not text');
});

test('a line that is not text does not end the input', async () => {
  expect(await linesOf([Buffer.from('a\nb\xff\nc\n', 'latin1')])).toMatchObject([
    { text: 'a' },
    { error: { message: expect.stringContaining('line 2, column 2') } },
    { text: 'c' },
  ]);
});

test('a file is read exactly, up to the limit', () => {
  const file = join(folder, 'full');
  writeFileSync(file, Buffer.alloc(KiB, 0xff));
  expect(readFileInput(file, limit).bytes).toEqual(Buffer.alloc(KiB, 0xff));
  writeFileSync(file, Buffer.alloc(KiB + 1));
  expect(() => readFileInput(file, limit)).toThrow(`'${file}' is larger than 1 KiB, the limit for a note.`);
});

test('a folder and a missing file are named', () => {
  expect(() => readFileInput(folder, limit)).toThrow(`'${folder}' is a folder.`);
  expect(() => readFileInput(join(folder, 'none'), limit)).toThrow("none' does not exist.");
});

test('standard input is read to its end', async () => {
  expect(textOf(await readStandardInput(limit, Readable.from(['a\r', '\nb'])))).toBe('a\nb');
});

test('endless input is refused at the limit', async () => {
  expect(() => readFileInput('/dev/zero', limit)).toThrow('larger than 1 KiB');
  await expect(readStandardInput(limit, Readable.from(endless()))).rejects.toThrow('Standard input is larger than');
  await expect(linesOf(endless())).rejects.toThrow('Line 1 of standard input is larger than 1 KiB');
});

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { asked, random } from '../../../../constructs/vault/engines/kv-field';
import { valuesFor } from '../../../../toolkit/deploy/seed/answers';
import { readDotenv } from '../../../../toolkit/deploy/seed/dotenv';
import { parseGiven, readGiven } from '../../../../toolkit/deploy/seed/given';
import { pem, savedAs } from '../../../cli/saved-as';

const fields = { api_key: asked, 'ca.pem': asked, made: random(32) };
const parsed = (content: string | Buffer, only?: string, file?: string) =>
  parseGiven({ name: 'Input', bytes: Buffer.from(content) }, only, file);
const read = (content: string | Buffer) => valuesFor(parsed(content, 'shop/api')[0]!, fields);
const values = { api_key: 'Grüße #1 $HOME', 'ca.pem': pem };
const indented = pem.replace(/^(?=.)/gm, '    ');

describe.each(Object.entries(savedAs))('saved as %s', (_, save) => {
  test.each([
    ['JSON', JSON.stringify({ 'shop/api': values }, null, '\t')],
    ['JSON with only fields', JSON.stringify(values)],
    ['YAML', `---\n# Keys\nshop/api:\n  api_key: '${values.api_key}' # new\n\n  ca.pem: |\n${indented}`],
    ['.env', `\n# Keys\nexport API_KEY = '${values.api_key}' # new\n\nCA_PEM="${pem}"`],
    ['.env with escapes', `api_key="Grüße #1 \\$HOME"\nca.pem=${JSON.stringify(pem)}\n`],
  ])('%s gives the same values', (_, text) => {
    expect(read(save(text))).toEqual(values);
  });
});

test.each(['007', '1e3', 'no', '2026-01-01', 'a#b', 'YWI='])('%s stays as it is written in YAML', (value) => {
  expect(read(`api_key: ${value}\nca.pem: x`)['api_key']).toBe(value);
});

test('a CR alone ends a line', () => {
  expect(read('API_KEY=a\rCA_PEM=b\r')).toEqual({ api_key: 'a', 'ca.pem': 'b' });
});

test('the name of a file decides its format', () => {
  expect(parsed('{a: b}', 'shop/api', 'values.yml')[0]?.values).toMatchObject([{ field: 'a', value: 'b' }]);
  expect(() => parsed('a: b', 'shop/api', 'prod.env')).toThrow('line 1: this is not NAME=value,');
});

test.each<[string | Buffer, string]>([
  [' \n', 'Input is empty.'],
  ['clear', 'line 1: this is not a mapping of names to values.'],
  ['["clear"]', 'line 1: this is not a mapping of names to values.'],
  [Buffer.from('{"api_key":\n"clear ü"}', 'latin1'), 'is not valid UTF-8 at line 2, column 8. It may be Windows-1252'],
  [
    '{"shop/api": {\n"api_key": 5432}}',
    "line 2: the value of 'api_key' in 'shop/api' is not a string. Put it in double quotes.",
  ],
  ['{"api_key": clear}', "the value of 'api_key' is not a string."],
  ['{"api_key": "clear",\n}', 'line 2: this is not valid JSON.'],
  ['{"api_key": "clear"}\n{"api_key": "clear"}', 'line 2: this is not valid JSON.'],
  ['{"api_key": ["clear"]}', "the value of 'api_key' is a list."],
  ['{"shop/api": {"api_key": {"a": "clear"}}}', "the value of 'api_key' is a mapping."],
  ['{"api_key": "clear",\n"api\\u005fkey": "clear"}', "line 2: 'api_key' is already in line 1."],
  ['shop/api:\n  api_key: clear\nshop/api:\n  ca.pem: clear', "line 3: 'shop/api' is already in line 1."],
  ['{"api_key": "clear\\ud800"}', 'has a character that was lost'],
  [`${'{"a":'.repeat(5000)}"clear"${'}'.repeat(5000)}`, 'nested deeper than 20 levels'],
  ['api_key: clear #more', 'is followed by #, which starts a comment.'],
  ['api_key: #clear', "the value of 'api_key' in 'shop/api' is empty."],
  ['api_key: !clear', 'begins with *, & or !'],
  ['api_key: *clear', 'begins with *, & or !'],
  ['api_key: &clear x', 'begins with *, & or !'],
  ['api_key: null', 'means "no value" in YAML.'],
  ['api_key: "clear', 'this is not valid YAML.'],
  [`ca.pem:\n${indented}`, 'has several lines, which YAML would join.'],
  ['api_key: clear\n---\nca.pem: clear', 'has several documents.'],
  [`API_KEY=x\nCA_PEM=${pem}`, 'line 3: this is not NAME=value,'],
  ['API_KEY=x\nclear0==', 'line 2: this is not NAME=value,'],
  [`API_KEY=${' '.repeat(500_000)}`, 'or the value is empty.'],
  ['API_KEY=clear#1', 'which programs read differently.'],
  ['API_KEY="clear$HOME"', 'which programs read differently.'],
  ['API_KEY="clear\\d"', 'which programs read differently.'],
  ["API_KEY='clear", 'has no closing quote.'],
  ["API_KEY='clear'more'", 'continues after its closing quote.'],
  ['API_KEY=clear\nAPI_KEY=clear', "line 2: 'API_KEY' is already in line 1."],
  ['API_KEY=clear\napi_key=clear', "line 2: 'api_key' of 'shop/api' is given twice."],
  ['API_KEY=clear', "'shop/api' needs values for api_key, ca.pem. Given: api_key."],
  ['apikey: clear', "line 1: 'apikey' is not a field of 'shop/api'. It needs values for api_key, ca.pem."],
  [`${'clear'.repeat(6)}: x`, "this name is not a field of 'shop/api'."],
  ['{"made": ""}', "seed generates 'made' of 'shop/api'. Remove it."],
  ['{"__proto__": "clear"}', "'__proto__' is not a field"],
  ['ca.pem: "-----BEGIN CERTIFICATE----- clear"', 'is incomplete'],
])('wrong input %# is refused, without its values in the message', (content, message) => {
  expect(() => read(content)).toThrow(message);
  expect(() => read(content)).not.toThrow('clear');
});

test('fields without a secret need --secret', () => {
  expect(() => parsed('API_KEY=x')).toThrow("'API_KEY' belongs to no secret. Name their secret with one --secret.");
});

test('any text comes back from JSON and from .env', () => {
  const first = (text: string) => parsed(text, 'shop/api')[0]?.values[0]?.value;
  const texts = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.string({ unit: fc.constantFrom(...'\'"\\$#=\n\t :a\u007f\u0085\u2028\uffff') }),
  );
  fc.assert(
    fc.property(texts, fc.constantFrom('', ' ', '\t', '\n'), (text, blank) => {
      expect(first(['', '{', '"a"', ':', JSON.stringify(text), '}', ''].join(blank))).toBe(text);
      fc.pre(!/[\0\r]/.test(text));
      expect(first(`A=${blank.replace('\n', '')}"${text.replace(/["\\$]/g, '\\$&')}"${blank}`)).toBe(text);
    }),
    { seed: 1, numRuns: 500 },
  );
});

describe('a value from a file', () => {
  const file = join(mkdtempSync(join(tmpdir(), 'strongroom-test-')), 'value');
  const fromFile = async (content: string | Buffer) => {
    writeFileSync(file, content);
    return (await readGiven({ valueFile: [`api_key=${file}`] }, 'shop/api'))?.[0]?.values[0]?.value;
  };

  test.each(Object.entries(savedAs))(
    'saved as %s has all its lines, or one line without a line break',
    async (_, save) => {
      expect([await fromFile(save(pem)), await fromFile(save(' pass wörd\n\n'))]).toEqual([pem, ' pass wörd']);
    },
  );

  test('is refused if it is binary or too large', async () => {
    await expect(fromFile(Buffer.from([0x30, 0x82, 0, 1]))).rejects.toThrow('is not text');
    await expect(fromFile('a'.repeat(2 ** 20 + 1))).rejects.toThrow('is larger than 1 MiB');
  });

  test('that is written in place of the file is not repeated', async () => {
    await expect(readGiven({ valueFile: ['api_key=clear'] }, 'shop/api')).rejects.toThrow(
      /^--value-file: the file for 'api_key' does not exist. Check its name.$/,
    );
  });
});

test.each(['KEY=“a”', 'KEY=a\x1a'])('the doubtful value in %j is refused', (text) => {
  expect(() => readDotenv('.env', text)).toThrow('typographic quote, or has a control character');
});

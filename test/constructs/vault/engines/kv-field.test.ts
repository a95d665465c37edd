import {
  asked,
  type KvFields,
  parseFields,
  printFields,
  random,
  text,
  writtenAt,
} from '../../../../constructs/vault/engines/kv-field';

const fields: KvFields = {
  api_key: asked,
  password: random(64),
  host: text('db.shop:5432/a=b'),
  created_at: writtenAt,
};

test('parseFields reads what printFields returns', () => {
  expect(printFields(fields)).toBe('api_key=asked password=random:64 host=text:db.shop:5432/a=b created_at=written-at');
  expect(parseFields(printFields(fields))).toEqual(fields);
});

test.each([
  ['', "'' is not a field"],
  ['key', "'key' is not a field of the label 'key'"],
  ['key=asked  other=asked', "'' is not a field"],
  ['key=guessed', "'guessed' is not a source. Use asked, written-at, random:<bytes> or text:<value>."],
  ['key=random:8', 'random: 8 is not a number of bytes for a secret'],
  ['key=random:../raw', 'random: NaN is not a number of bytes for a secret'],
  ['key=asked key=written-at', 'has one field twice'],
])("the label '%s' is refused", (label, message) => {
  expect(() => parseFields(label)).toThrow(message);
});

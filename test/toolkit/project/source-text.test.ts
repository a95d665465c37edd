import fc from 'fast-check';
import {
  camelCase,
  fieldLines,
  isFreeIdentifier,
  literalOf,
  withImport,
  withItem,
} from '../../../toolkit/project/source-text';

const evaluated = (source: string) => new Function(`return ${source}`)();

test('every text stays the same text, as a value and as the name of a field', () => {
  const text = fc.string({ unit: fc.constantFrom(...`'"\`\\\n\u2028\${}*/a1-é`) });
  fc.assert(
    fc.property(text, fc.array(text), (key, values) => {
      const object = { [key]: { values } };
      expect(evaluated(literalOf(object))).toEqual(object);
      expect(evaluated(`{\n${fieldLines(object).join('\n')}\n}`)).toEqual(object);
    }),
  );
});

test('each example value is marked on its own line', () => {
  const holders = { ann: { fingerprint: 'E1'.repeat(20) }, ben: { fingerprint: '0123456789'.repeat(4) } };
  expect(fieldLines({ account: '111122223333', holders })).toEqual([
    "  account: '111122223333', // An example: replace it.",
    '  holders: {',
    `    ann: { fingerprint: '${'E1'.repeat(20)}' }, // An example: replace it.`,
    `    ben: { fingerprint: '${'0123456789'.repeat(4)}' },`,
    '  },',
  ]);
});

test.each([
  ['a = [];', 'a = [x];'],
  ['a = {};', 'a = { x };'],
  ['a = [b, c];', 'a = [b, c, x];'],
  ["a = { b: ['}'] };", "a = { b: ['}'], x };"],
  ["a = [\n  b, // it's ]\n];", "a = [\n  b, // it's ]\n  x,\n];"],
  ['a = [\r\n  b // last\r\n];', 'a = [\r\n  b, // last\r\n  x,\r\n];'],
  [`a = [${'b'.repeat(111)}];`, `a = [\n  ${'b'.repeat(111)},\n  x,\n];`],
  ['a = [b];\na = [c];', undefined],
  ['a = [b', undefined],
  ['a = others;', undefined],
])('an item is added to %j', (source, expected) => {
  expect(withItem(source, /^a = [[{]/m, 'x')).toBe(expected);
});

test('an import is added in alphabetical order', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((name) => `import { ${name} } from './${name}';\n`);
  expect(withImport(`${a}${c}\nconst all = [];`, 'b', 'b')).toBe(`${a}${b}${c}\nconst all = [];`);
});

test('a name with a hyphen becomes a constant, unless the language has that word', () => {
  expect(['acme-prod', 'new', 'process'].map(camelCase).filter(isFreeIdentifier)).toEqual(['acmeProd']);
});

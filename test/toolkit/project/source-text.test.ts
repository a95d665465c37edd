import fc from 'fast-check';
import { camelCase, fieldLines, isFreeIdentifier, literalOf } from '../../../toolkit/project/source-text';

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

test('a name with a hyphen becomes a constant, unless the language has that word', () => {
  expect(['acme-prod', 'new', 'process'].map(camelCase).filter(isFreeIdentifier)).toEqual(['acmeProd']);
});

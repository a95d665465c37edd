import { KmsKey } from '@cdktf/provider-aws/lib/kms-key';
import fc from 'fast-check';
import { load, YAML11_SCHEMA } from 'js-yaml';
import { ChartRelease } from '../../../constructs/platform/chart-release';
import { readValues, valuesText } from '../../../constructs/platform/values-text';
import { Template } from '../../template';
import { releaseValues } from './release-values';

test('Terraform interpolates nothing in a literal', () => {
  expect(valuesText({ text: 'a ${b} %{c} $${d}' })).toBe('text: "a $${b} %%{c} $$${d}"\n');
});

test('a token becomes a reference: alone, inside a string and inside several lines', () => {
  const template = Template.of((stack) => {
    const { arn } = new KmsKey(stack, 'key');
    new ChartRelease(stack, 'release', {
      chart: { chart: 'app', version: '1.0.0' },
      name: 'app',
      namespace: 'apps',
      values: { alone: arn, inside: `key=${arn} \${literal}`, lines: `first\nkey = "${arn}"\n` },
      wait: true,
    });
  });
  expect(releaseValues(template.resource('helm_release'))).toEqual({
    alone: '${aws_kms_key.key.arn}',
    inside: 'key=${aws_kms_key.key.arn} ${literal}',
    lines: 'first\nkey = "${aws_kms_key.key.arn}"\n',
  });
  expect(String(template.resource('helm_release')['values']).match(/\$\$\{\w+/g)).toEqual(['$${literal']);
});

test('each line of a string is a line of the plan', () => {
  expect(valuesText({ config: 'a = 1\nb = 2\n' })).toBe('config: |\n  a = 1\n  b = 2\n');
});

test.each(['true', '0123', '2.0', 'no: yes', '- a', '"quoted" \\ back', ' spaced ', '~', 'é\n \n\ttab'])(
  'the string %j stays a string',
  (text) => {
    expect(load(valuesText({ text }))).toEqual({ text });
  },
);

test('YAML 1.2 and YAML 1.1 read any values as they were given', () => {
  const pieces = [...' \t\n\n\n\r#:-|"\'\\a1é😀\x00\x7f\x85\xa0\u2028\ufeff', '---', 'on', 'No', 'null', '<<', '1e3'];
  const text = fc.string({ unit: fc.constantFrom(...pieces), maxLength: 6 });
  const { object } = fc.letrec((tie) => ({
    object: fc.dictionary(text, tie('value'), { maxKeys: 3, noNullPrototype: true }),
    value: fc.oneof(
      { maxDepth: 4 },
      text,
      fc.constantFrom(null, true, 0, -2, 0.5, 1e21, 1e-7),
      fc.array(tie('value'), { maxLength: 3 }),
      tie('object'),
    ),
  }));
  fc.assert(
    fc.property(object, (values) => {
      const yaml = valuesText(values);
      expect([load(yaml), load(yaml, { schema: YAML11_SCHEMA })]).toEqual([values, values]);
    }),
    { seed: 20261226, numRuns: 1500 },
  );
});

test('keys that Helm reads as something else are in quotes, and no line is folded', () => {
  const long = 'word '.repeat(40).trim();
  expect(valuesText({ on: 1, y: 2, '010': 3, long })).toBe(`"on": 1\n"y": 2\n"010": 3\nlong: "${long}"\n`);
});

test.each([[new Date(0)], [Number.NaN], [undefined], [() => 1]])('%o in a list is refused', (value) => {
  expect(() => valuesText({ list: [value] })).toThrow(/^list: .* is not plain data/);
});

test('values are read as Helm reads their text, also if an override has changed it', () => {
  const text = valuesText({ tag: '1.0', replicas: 3, lines: 'a\nb\n', unset: undefined, list: [{ on: true }, null] });
  for (const one of [text, text.replace('"1.0"', 'latest')]) expect(readValues(one)).toStrictEqual([load(one)]);
});

test('an object that occurs twice is written twice, without YAML anchors', () => {
  const shared = { a: 1 };
  expect(valuesText({ one: shared, two: shared })).toBe('one:\n  a: 1\ntwo:\n  a: 1\n');
});

import {
  argumentOf,
  constantNamed,
  fieldOf,
  hasField,
  objectNamed,
  usesName,
  withField,
  withImport,
  withItem,
} from '../../../toolkit/project/source-edits';

test.each([
  ['a = [];', 'a = [x];'],
  ['a = [b, c];', 'a = [b, c, x];'],
  ['a=[ b, ...c, ]', 'a=[ b, ...c, x ]'],
  ["a = [']', /[\\]']/, `]`];", "a = [']', /[\\]']/, `]`, x];"],
  ['a: B[] = ([b] as const) satisfies B[];', 'a: B[] = ([b, x] as const) satisfies B[];'],
  ['a = [b].concat([c]);', 'a = [b, x].concat([c]);'],
  ['a = [b];\n/*\nconst a = [c];\n*/', 'a = [b, x];\n/*\nconst a = [c];\n*/'],
  ["a = [\n  b, // it's ]\n];", "a = [\n  b, // it's ]\n  x,\n];"],
  ['a = [\n  // none\n];', 'a = [\n  // none\n  x,\n];'],
  ['a = [\n\tb,\n];', 'a = [\n\tb,\n\tx,\n];'],
  ['a = [\r\n    b // last\r\n];', 'a = [\r\n    b, // last\r\n    x,\r\n];'],
  [`a = [${'b'.repeat(105)}];`, `a = [\n  ${'b'.repeat(105)},\n  x,\n];`],
  ['a = [b], a = [c];', undefined],
  ['a = [[b]', undefined],
  ['a = { b };', undefined],
  ['a = others;', undefined],
])('an item is added to %j', (source, expected) => {
  expect(withItem(`const ${source}`, constantNamed('a'), 'x')).toBe(expected && `const ${expected}`);
});

test.each([
  ['define({})', 'define({ x })'],
  ["library.define({b: ['}']})", "library.define({b: ['}'], x})"],
  [
    'const a: Record<string, () => B> = { ...b }; define(a)',
    'const a: Record<string, () => B> = { ...b, x }; define(a)',
  ],
  ['define({}); define({})', undefined],
  ['define(imported) // define({})', undefined],
])('a field is added to %j', (source, expected) => {
  expect(withField(source, argumentOf('define'), 'x')).toBe(expected);
});

test('only the own fields of an object count', () => {
  const source = `const a = { b: { name: 'dev', list: [], inner }, "name": "dev", 'list': [c], short } satisfies A`;
  const object = objectNamed('dev');
  expect(withItem(source, fieldOf(object, 'list'), 'x')).toBe(source.replace('[c]', '[c, x]'));
  expect(['list', 'short', 'inner'].filter((name) => hasField(source, object, name))).toEqual(['list', 'short']);
});

test('a name in a comment or a string is free', () => {
  const source = "/** {@link a} */ const url = 'https://b', c = `d`; // e";
  expect([...'abcde'].filter((name) => usesName(source, name))).toEqual(['c']);
});

const added = "import { b } from './b';\n";

test.each([
  ["import { a } from './a';\n", added, "import { c } from './c';\n"],
  ["import {\n  a,\n} from './a'; // first\n", added, "/*\nimport { a } from './a';\n*/"],
  ['\uFEFF// Licence\n', added, "import { c } from './c';\n"],
  ['// Licence\n\n', added, '/** All. */\nconst all = [];'],
  ['import "z"\r\n', 'import { b } from "./b"\r\n', ''],
])('an import is added in alphabetical order, after %j', (before, line, after) => {
  expect(withImport(before + after, 'b', 'b')).toBe(before + line + after);
});

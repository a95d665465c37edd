import { paragraph } from '../../toolkit/text';

test('a paragraph fills 100 columns beside its label, keeps its lines, and splits no word', () => {
  const [word, url] = ['a'.repeat(93), 'u'.repeat(120)];
  expect(paragraph('fix: ', `${word}  b c ${url} d\n  e`)).toEqual([
    `fix: ${word} b`,
    '     c',
    `     ${url}`,
    '     d',
    '     e',
  ]);
});

test('a colour takes no column, and a wide character takes two', () => {
  expect(paragraph('', `\u001b[31m${'a'.repeat(98)}\u001b[39m b`)).toHaveLength(1);
  expect(paragraph('', `${'鍵'.repeat(50)} b`)).toHaveLength(2);
});

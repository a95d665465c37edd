import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { answersIn } from '../../../../toolkit/project/env-new/env-answers';
import { savedAs } from '../../../cli/saved-as';

const file = join(mkdtempSync(join(tmpdir(), 'strongroom-test-')), 'answers.yaml');
const read = (content: string | Buffer) => {
  writeFileSync(file, content);
  return answersIn(file);
};

test.each(Object.entries(savedAs))('answers that are saved as %s are read as they are written', (_, save) => {
  expect(read(save('account: 012345678901 # test\n\ncost-centre: Büro\n'))).toEqual({
    account: '012345678901',
    costCentre: 'Büro',
  });
});

test.each([
  ['size: small\nsize: medium', "line 2: 'size' is already in line 1."],
  ['alerts: #vault-alerts', "line 1: 'alerts' has no value. Put a value that begins with # in quotes."],
  ['holders: [ann, ben]', "line 1: the value of 'holders' is a list."],
  ['acount: 012345678901', 'acount'],
  ['# nothing', 'is empty.'],
])('the answers %j are refused', (text, message) => {
  expect(() => read(text)).toThrow(message);
});

import { readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { waiversOf } from '../../../checks/guardrails/check';
import { guardrails } from '../../../checks/guardrails/index';
import { checkovConfig } from '../../../checks/guardrails/waivers';
import type { Waiver } from '../../../config/waiver';
import { example } from '../../example/project';

const read = (file: string) => readFileSync(`${__dirname}/../../../${file}`, 'utf8');

test('docs/reference/guardrails.md has a row for every guardrail, and no others', () => {
  const rows = guardrails.map(
    ({ id, title, why, sameAs = [] }) => `| ${id} | ${title} | ${why} | ${sameAs.join(' ')} |`,
  );
  expect(read('docs/reference/guardrails.md').match(/^\| SR-.*$/gm)).toEqual(rows);
});

test('docs/reference/guardrails.md names the rules that skip disposable environments', () => {
  const [, named = ''] =
    /^Disposable environments.*\n?.*without (`SR-.*)\.$/m.exec(read('docs/reference/guardrails.md')) ?? [];
  const skipping = guardrails.filter(({ skipsDisposable }) => skipsDisposable).map(({ id }) => id);
  expect(named.match(/SR-[A-Z]+-\d+/g)).toEqual(skipping);
});

test('.checkov.yaml matches the waivers; `npm start` updates it', () => {
  expect(read('.checkov.yaml')).toBe(checkovConfig(waiversOf(example)));
});

test('Checkov skips its waived checks, and the file contains the reasons', () => {
  const waiver: Waiver = {
    rule: 'CKV_AWS_18',
    at: '*',
    reason: 'CloudTrail records the same.',
    owner: 'platform-team',
    expires: '2027-06-30',
  };
  const config = checkovConfig([waiver, { ...waiver, rule: 'SR-S3-01' }]);
  expect(load(config)).toMatchObject({ framework: ['terraform_json'], 'skip-check': ['CKV_AWS_18'] });
  expect(config).toContain('# CKV_AWS_18 (platform-team, until 2027-06-30): CloudTrail records the same.\n');
});

import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { exitCode, reportLines } from '../../../../cli/operate/check-report';
import { staging } from '../../../../environments/staging';
import type { Check } from '../../../../toolkit/operate/doctor/check';
import { checks, runCheck } from '../../../../toolkit/operate/doctor/doctor';
import { checkContext } from '../../../check-context';
import { runProgram } from '../../../cli/run-program';
import { parseEnvironment } from '../../../example/project';

const check = (id: string, run: Check['run']): Check => ({ id, why: `why ${id} matters`, run });
const context = checkContext({ environment: parseEnvironment(staging), stacks: [], variables: {}, now: new Date() });
const failing = async () => {
  throw new Error('Not logged in.\nDetails');
};

test('a check that throws, or does not end, is unknown', async () => {
  expect(await runCheck(check('a', failing), context)).toEqual({
    ...{ check: 'a', why: 'why a matters', verdict: 'unknown', found: 'Not logged in.' },
  });
  expect(
    await runCheck(
      check('b', () => new Promise(() => {})),
      context,
      0.05,
    ),
  ).toEqual({
    ...{ check: 'b', why: 'why b matters', verdict: 'unknown', found: 'No answer within 0.05 s.' },
  });
});

test('the report has the reason and the fix of each problem, and the same obstacle only once', async () => {
  const results = [
    check('a', async () => ok('fine')),
    check('bb', async () => warning('late', 'renew it')),
    check('ccc', async () => failure('gone', 'restore it')),
    check('d', failing),
    check('e', failing),
  ].map((one) => runCheck(one, context));
  expect(reportLines(await Promise.all(results))).toEqual([
    'ok       a    fine',
    'warning  bb   late',
    '              why  why bb matters',
    '              fix  renew it',
    'failure  ccc  gone',
    '              why  why ccc matters',
    '              fix  restore it',
    'unknown  Not logged in.',
    '         Not checked: d, e',
    '',
    '5 checks: 1 failure, 1 warning, 2 unknown, 1 ok',
  ]);
});

test('without a login to AWS, the report says so once, with the command to log in', async () => {
  const files = { AWS_CONFIG_FILE: '/dev/null', AWS_SHARED_CREDENTIALS_FILE: '/dev/null' };
  const nobody = { ...files, AWS_ACCESS_KEY_ID: '', AWS_SECRET_ACCESS_KEY: '', AWS_PROFILE: '' };
  const variables = { ...nobody, AWS_EC2_METADATA_DISABLED: 'true', VAULT_ADDR: 'http://127.0.0.1:1' };
  const { status, stdout } = await runProgram(['doctor', 'staging'], variables);
  expect(stdout.match(/Not logged in to AWS. Log in, for example with `aws sso login`, then/g)).toHaveLength(1);
  expect(stdout).not.toContain('CredentialsProviderError');
  expect(stdout).toMatch(/Not checked: account, state, seal-key, /);
  expect(status).toBe(1);
}, 60_000);

test('no line is longer than 100 columns', () => {
  const words = 'word '.repeat(60).trim();
  const problems = checks.map(({ id, why }) => ({ check: id, why, ...failure(words, words) }));
  const obstacles = checks.map(({ id, why }) => ({ check: id, why, verdict: 'unknown' as const, found: words }));
  expect(reportLines([...problems, ...obstacles]).filter((line) => line.length > 100)).toEqual([]);
});

test('all checks have different ids', () => {
  expect(new Set(checks.map(({ id }) => id)).size).toBe(checks.length);
});

test.each([
  ['ok', 0, 0],
  ['warning', 0, 1],
  ['failure', 1, 1],
  ['unknown', 1, 1],
] as const)('with the verdict %s the exit code is %d, and with --strict %d', (verdict, code, strict) => {
  expect(exitCode([{ verdict: 'ok' }, { verdict }])).toBe(code);
  expect(exitCode([{ verdict }, { verdict: 'ok' }], true)).toBe(strict);
});

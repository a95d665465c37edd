import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { completed, filesOf } from '../../cli/env-new';
import { newEnvironment } from '../../config/new-environment';
import { placeholdersIn } from '../../config/placeholders';
import { restoreAfterEach } from '../conditions';
import { loadEnvironments } from '../example/project';

restoreAfterEach();

const existing = loadEnvironments();
const holders = ['ann', 'ben', 'cleo', 'dan']
  .map((name, index) => `${name}=${`9${index}0`.repeat(14).slice(2)}`)
  .join();
const given = { name: 'fresh', account: '987654321098', holders, alerts: 'on-call' };

test.each([
  ['small', 'sso'],
  ['medium', 'iam'],
  ['production', 'sso'],
  ['production', 'iam'],
])(
  'the file of a %s environment with %s logins is valid beside all others, and its stacks have no findings',
  async (size, logins) => {
    const answers = await completed({ ...given, size, logins }, existing);
    const source = filesOf(answers, existing).get('environments/fresh.ts')!;
    const written = new Function(`return ${source.split('fresh = ')[1]!.split(' satisfies')[0]}`)();
    expect(written.sharesWith).toBeUndefined();
    expect(loadEnvironments([...existing, written]).at(-1)).toMatchObject({
      account: given.account,
      monitoring: { routes: { critical: { slack: 'on-call' } } },
      production: size === 'production',
    });
  },
);

test('a person answers eight questions at most, and a wrong answer is asked for again', async () => {
  const asked: string[] = [];
  const answers = ['Fresh', 'dev', 'fresh', '4444', given.account, '', '', 'huge', '', '', holders, 'on-call'];
  const refused = jest.spyOn(console, 'error').mockImplementation(() => {});
  const result = await completed({}, existing, async (question) => {
    asked.push(question);
    return answers.shift()!;
  });
  expect(result).toMatchObject({ ...given, size: 'small', logins: 'sso' });
  expect(new Set(asked).size).toBeLessThanOrEqual(8);
  expect(refused).toHaveBeenCalledTimes(4);
});

test('without a terminal, an answer that has no proposal is required', async () => {
  await expect(completed({ name: 'fresh' }, existing)).rejects.toThrow('Give it as --account');
});

test.each(['small', 'medium', 'production'])(
  'with an account, the proposals are enough for a %s environment; its example values are for preflight to report',
  async (size) => {
    const { environment } = newEnvironment(
      await completed({ name: 'fresh', account: given.account, size }, existing),
      existing,
    );
    expect(placeholdersIn(environment).filter(({ place }) => place.includes('recovery.holders'))).toHaveLength(5);
  },
);

test('with an account, the proposals are enough for a second new environment too', async () => {
  const { environment } = newEnvironment(await completed({ name: 'qa', account: given.account }, existing), existing);
  await completed({ name: 'uat', account: '987654321099' }, [...existing, environment]);
});

describe('in a clone', () => {
  const clone = mkdtempSync(join(tmpdir(), 'strongroom-env-new-'));
  afterAll(() => rmSync(clone, { recursive: true }));
  const run = (...args: readonly string[]) =>
    spawnSync(process.execPath, ['cli/bin.js', ...args], { cwd: clone, encoding: 'utf8', input: '' });

  test('the command adds two files and a line, changes nothing else, and the environment can be synthesized', () => {
    const files = execFileSync('git', ['ls-files', '-co', '--exclude-standard'], { encoding: 'utf8' })
      .trim()
      .split('\n');
    const kept = files.filter((file) => !/^(test|bench)\//.test(file) && existsSync(file));
    for (const file of kept) cpSync(file, join(clone, file));
    symlinkSync(resolve('node_modules'), join(clone, 'node_modules'));
    const answers = `account: 098765432109\nholders: >-\n  ${holders.replaceAll(',', ',\n  ')}\ncost-centre: cc-1\n`;
    writeFileSync(join(clone, 'answers.yaml'), answers);
    const options = ['--from', 'answers.yaml'];
    const { status, stdout, stderr } = run('env', 'new', 'fresh', ...options);
    expect([status, stderr]).toEqual([0, '']);
    expect(stdout).toMatch(/^\d+ example values left\. To list them: npx strongroom preflight fresh$/m);
    expect(stdout).toContain(
      'npx strongroom preflight fresh\n  npx strongroom bootstrap fresh\n  npx strongroom apply fresh',
    );
    expect(kept.filter((file) => readFileSync(file, 'utf8') !== readFileSync(join(clone, file), 'utf8'))).toEqual([
      'environments/index.ts',
    ]);
    expect(readFileSync(join(clone, 'environments/fresh.ts'), 'utf8')).toContain("account: '098765432109'");
    expect(run('access', '--check')).toMatchObject({ status: 0, stdout: 'Nothing changed.\n' });
    expect(run('env', 'new', 'fresh', ...options)).toMatchObject({ status: 1 });
    const second = ['env', 'new', 'second', ...options, '--account', '987654321099'];
    expect(run(...second).stderr).toContain('confirm it with --yes');
    expect(run('env', 'new', 'third', '--account', '098765432109').stderr).toBe(
      "account: also in use by 'fresh'. The roles of each could change the other.\nholders: also in use by 'fresh'. The same holder could help to take over both.\nUse others, or confirm it with --yes.\n",
    );
    expect(run(...second, '--yes')).toMatchObject({ status: 0 });
    expect(readFileSync(join(clone, 'environments/second.ts'), 'utf8')).toContain("sharesWith: { fresh: ['holders'] }");
  }, 240_000);
});

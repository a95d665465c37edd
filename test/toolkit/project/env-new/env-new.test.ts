import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { checkStacks } from '../../../../checks/guardrails/check';
import { newEnvironment } from '../../../../config/new-environment';
import { placeholdersIn, refusePlaceholders } from '../../../../config/placeholders';
import { readEnvironments } from '../../../../config/project';
import { kubernetesVersions } from '../../../../config/versions';
import { synthesize } from '../../../../synth/synthesize';
import { completed } from '../../../../toolkit/project/env-new/env-answers';
import { environmentSource, exampleMark } from '../../../../toolkit/project/source-text';
import { FakeIo } from '../../../context';
import { example } from '../../../example/project';
import { smallEnvironment } from '../../../stacks/small-project';

const holders = ['ann', 'ben', 'cleo', 'dan']
  .map((name, index) => `${name}=${`9${index}0`.repeat(14).slice(2)}`)
  .join();
const given = { name: 'fresh', account: '987654321099', holders, alerts: 'on-call' };

test.each([
  ['small', 'sso'],
  ['medium', 'iam'],
  ['production', 'sso'],
  ['production', 'iam'],
])(
  'the file of a %s environment with %s logins is valid beside all others, and its stacks have no findings',
  async (size, logins) => {
    const { input } = newEnvironment(await completed(new FakeIo(), { ...given, size, logins }, example), example);
    const written = new Function(`return ${environmentSource(input).split('fresh = ')[1]!.split(' satisfies')[0]}`)();
    expect(written.sharesWith).toBeUndefined();
    expect(written.cluster.kubernetesVersion).toBe(kubernetesVersions.at(-1));
    const environments = readEnvironments([...example.environments, written], example);
    expect(environments.at(-1)).toMatchObject({
      account: given.account,
      monitoring: { routes: { critical: { slack: 'on-call' } } },
      production: size === 'production',
    });
    const { stacks } = synthesize({ project: example, environments, environment: 'fresh' });
    expect(checkStacks(stacks, example).findings).toEqual([]);
  },
);

test('a person answers nine questions at most, and a wrong answer is asked for again', async () => {
  const answers = ['Fresh', 'dev', 'fresh', '4444', given.account, '', '', 'huge', '', '', holders, 'on-call', '42'];
  const io = new FakeIo(answers);
  expect(await completed(io, {}, example)).toMatchObject({ ...given, size: 'small', logins: 'sso', costCentre: '42' });
  expect(new Set(io.questions).size).toBeLessThanOrEqual(9);
  expect(io.messages).toHaveLength(4);
});

test('options are not refused for the proposal of a question that is still to come', async () => {
  const options = { name: 'fresh', account: given.account, threshold: '6', recoveryRegion: 'ap-southeast-1' };
  const io = new FakeIo([], true);
  io.ask = async (question) => {
    if (question.startsWith('Holders')) return 'a,b,c,d,e,f,g';
    return question.startsWith('Region') ? 'eu-central-1' : '';
  };
  const answers = await completed(io, options, example);
  expect(newEnvironment(answers, example).input).toMatchObject({
    recovery: { threshold: 6 },
    seal: { recoveryRegion: 'ap-southeast-1' },
  });
});

test('without a terminal, an answer that has no proposal is required', async () => {
  await expect(completed(new FakeIo(), { name: 'fresh' }, example)).rejects.toThrow('Give it as --account');
});

test.each(['small', 'medium', 'production'])(
  'with an account, the proposals are enough for a %s environment; its example values are for preflight to report',
  async (size) => {
    const answers = await completed(new FakeIo(), { name: 'fresh', account: given.account, size }, example);
    const { environment } = newEnvironment(answers, example);
    const places = placeholdersIn(environment, example.organization).map(({ place }) => place);
    expect(places.filter((place) => place.includes('recovery.holders'))).toHaveLength(5);
    expect(() => refusePlaceholders(environment, example.organization)).toThrow(
      "fresh: tags.cost-centre: 'example-cost-centre' is an example.",
    );
  },
);

test('with an account, the proposals are enough for a second new environment too', async () => {
  const { environment } = newEnvironment(
    await completed(new FakeIo(), { name: 'qa', account: given.account }, example),
    example,
  );
  const project = { ...example, environments: [...example.environments, environment] };
  expect(await completed(new FakeIo(), { name: 'uat', account: '987654321097' }, project)).toMatchObject({
    name: 'uat',
  });
});

test('in a subfolder of a project, env new and synth write into its root: formatted files, and the generated ones', () => {
  const root = mkdtempSync(join(tmpdir(), 'strongroom-env-new-'));
  const folder = join(root, 'notes');
  const strongroom = (...args: readonly string[]) =>
    spawnSync(process.execPath, [resolve('cli/bin.js'), ...args], { cwd: folder, encoding: 'utf8' });
  const run = (...args: readonly string[]) => strongroom('env', 'new', ...args);
  const read = (path: string) => readFileSync(join(root, path), 'utf8');
  try {
    for (const one of [folder, join(root, 'environments')]) mkdirSync(one);
    const files = {
      'strongroom.config.ts': `import { environments } from './environments';\nexport default { environments, organization: ${JSON.stringify(example.organization)} };`,
      'environments/index.ts': "import { qa } from './qa';\n\nconst all = [qa];\n\nexport { all as environments };\n",
      'environments/qa.ts': `export const qa = ${JSON.stringify({ ...smallEnvironment, tags: { CostCenter: '42' } })};`,
      'notes/answers.yaml': `account: 098765432109\nsize: production\nholders: >-\n  ${holders.replaceAll(',', ',\n  ')}\n`,
    };
    for (const [path, text] of Object.entries(files)) writeFileSync(join(root, path), text);

    const { status, stdout, stderr } = run('acme-prod', '--from', 'answers.yaml');
    expect([status, stderr]).toEqual([0, '']);
    expect(stdout).toContain("The cost centre is '42', as in qa.\nThere is no recovery region.");
    const sentences = stdout.replaceAll('\n', ' ');
    expect(sentences).toContain('To turn that off, remove podLogs from environments/acme-prod.ts.');
    expect(read('environments/acme-prod.ts')).not.toContain(exampleMark);
    expect(sentences).toMatch(
      / Replace \d+ example values in the organization\. To list them: npx strongroom preflight/,
    );
    expect(strongroom('synth').stdout).toMatch(/^acme-prod +eu-central-1 +098765432109 /m);
    expect(readdirSync(folder)).toEqual(['answers.yaml']);
    expect(read('environments/index.ts')).toContain('const all = [qa, acmeProd];');
    expect(read('environments/acme-prod.ts')).toMatch(/account: '098765432109'.*tags: \{ CostCenter: '42' \}/s);
    expect(read('docs/access/acme-prod.md')).toContain('ci-apply');
    for (const path of ['environments/index.ts', 'environments/acme-prod.ts']) {
      const biome = [require.resolve('@biomejs/biome/bin/biome'), 'check', '--write', `--stdin-file-path=${path}`];
      expect(execFileSync(process.execPath, biome, { input: read(path), encoding: 'utf8' })).toBe(read(path));
    }

    const second = ['acme-dev', '--from', 'answers.yaml', '--account', '987654321099'];
    expect(run(...second).stderr).toBe(
      "holders: also in use by 'acme-prod'. The same holder could help to take over both.\nNothing was written. Use others, or confirm it with --yes.\n",
    );
    expect(run(...second, '--recovery-region', 'eu-west-1', '--yes').stdout).not.toContain('no recovery region');
    expect(read('environments/acme-dev.ts')).toContain("sharesWith: { 'acme-prod': ['holders'] }");
    expect(stdout).not.toContain('--size production');
    expect(run('live', '--account', '987654321077').stdout).toContain('They need --size production.');
  } finally {
    rmSync(root, { recursive: true });
  }
});

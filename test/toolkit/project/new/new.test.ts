import { spawnSync } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { caller } from '../../../../cli/caller';
import { placeholdersIn } from '../../../../config/placeholders';
import { kubernetesVersions } from '../../../../config/versions';
import { UserError } from '../../../../constructs/user-error';
import { inFolder, loadProject } from '../../../../synth/load-project';
import { projectAnswers } from '../../../../toolkit/project/new/answers';
import { createProject } from '../../../../toolkit/project/new/new';
import { exampleMark } from '../../../../toolkit/project/source-text';
import { writeAll } from '../../../../toolkit/project/write-all';
import { contentsOf, emptyFolder, linkPackages, packed, runNew } from '../../../cli/new-project';
import { FakeIo } from '../../../context';

const acme = {
  ...{ env: 'acme-prod', account: '987654321098', region: 'eu-central-1', costCentre: 'cc-42' },
  ...{ repository: 'acme/platform', repositoryId: '812345678', sso: 'https://login.acme.test' },
  holders: ['ann', 'ben', 'cleo'].map((name, index) => `${name}=${`9${index}0`.repeat(14).slice(2)}`).join(),
};

function examplesIn(root: string): readonly string[] {
  const { environments, organization } = inFolder(root, loadProject);
  return placeholdersIn(environments[0]!, organization).map(({ value }) => value);
}

describe('without answers', () => {
  const root = join(emptyFolder(), 'Acme Platform');
  let printed: string;
  beforeAll(async () => {
    printed = await runNew(root);
    linkPackages(root);
  });

  test('it writes a project with its generated files, and pins every package', () => {
    const files = contentsOf(root);
    expect(Object.keys(files)).toEqual(
      expect.arrayContaining([
        ...['.gitignore', 'README.md', 'cdktf.json', 'main.ts', 'strongroom.config.ts', 'test/access.test.ts'],
        ...['environments/dev.ts', 'tenants/demo.ts', 'docs/access/dev.md', '.github/workflows/apply.yml', packed.path],
      ]),
    );
    expect(Object.values(files).join()).not.toMatch(/__[A-Z]+__/);
    const { name, dependencies, devDependencies } = JSON.parse(files['package.json']!);
    const { strongroom, ...others } = { ...dependencies, ...devDependencies };
    expect([name, strongroom]).toEqual(['acme-platform', `file:${packed.path}`]);
    expect(Object.keys(others)).toEqual(expect.arrayContaining(Object.keys(packed.manifest.peerDependencies)));
    expect(Object.values<string>(others).filter((version) => !/^\d+\.\d+\.\d+$/.test(version))).toEqual([]);
  });

  test('its environment names the newest version of Kubernetes', () => {
    expect(contentsOf(root)['environments/dev.ts']).toContain(`kubernetesVersion: '${kubernetesVersions.at(-1)}'`);
  });

  test('each value that bootstrap refuses is marked in its file', () => {
    const examples = examplesIn(root);
    const marked = Object.values(contentsOf(join(root, 'environments')))
      .flatMap((text) => text.split('\n'))
      .filter((line) => line.endsWith(exampleMark));
    expect(examples).toEqual(expect.arrayContaining(['111122223333', '700100200']));
    expect(examples.filter((value) => !marked.some((line) => line.includes(value)))).toEqual([]);
    expect(printed).toContain(`${marked.length} example values`);
    expect(printed).not.toContain('podLogs');
  });

  test('roles of the example account are still refused after the account was replaced', () => {
    const { environments, organization } = inFolder(root, loadProject);
    const places = placeholdersIn({ ...environments[0]!, account: acme.account }, organization).map(
      ({ place }) => place,
    );
    expect(places).toEqual(expect.arrayContaining(['dev: logins.roleArns.admin.0', 'organization: alertsPage']));
  });

  test('a second run changes nothing', async () => {
    const before = contentsOf(root);
    await expect(runNew(root, acme)).rejects.toThrow('is a project already');
    expect(contentsOf(root)).toEqual(before);
  });
});

test("in the folder of another program, its files stay, and a company's answers leave no example", async () => {
  const root = emptyFolder();
  const own = {
    'main.ts': '// mine',
    'README.md': 'mine',
    'jest.config.ts': '',
    '.github/workflows/check.yml': 'mine',
  };
  const manifest = {
    scripts: { start: 'node .', test: 'echo "Error: no test specified" && exit 1' },
    devDependencies: { cdktf: '^0.21.0', strongroom: 'file:../strongroom.tgz' },
  };
  const more = { '.gitignore': 'vendor/\n*.tgz', 'package.json': JSON.stringify(manifest, null, '\t') };
  writeAll(root, new Map(Object.entries({ ...own, ...more })));
  const printed = await runNew(root, acme);

  const files = contentsOf(root);
  expect(files).toMatchObject(own);
  expect(files['jest.config.js']).toBeUndefined();
  expect(files['.gitignore']).toMatch(/^vendor\/\n\*\.tgz\nnode_modules\n/);
  expect(files['package.json']).toMatch(/^{\n\t"scripts"/);
  const written = JSON.parse(files['package.json']!);
  expect(written).toMatchObject({
    scripts: { start: 'node .', test: 'jest' },
    devDependencies: { cdktf: '^0.21.0', strongroom: `file:${packed.path}` },
  });
  expect(Object.keys(written.dependencies).filter((name) => name in written.devDependencies)).toEqual([]);
  for (const note of ['Kept main.ts. cdktf', 'Kept your script start', 'check.yml: Strongroom generates'])
    expect(printed).toContain(note);
  const git = (...args: readonly string[]) => spawnSync('git', args, { cwd: root, encoding: 'utf8' }).stdout;
  git('init');
  expect(git('check-ignore', packed.path, 'cdktf.out/x')).toBe('cdktf.out/x\n');
  linkPackages(root);
  expect(examplesIn(root)).toEqual([]);
});

test.each([
  [{ account: '12' }, 'account: '],
  [{ env: 'index' }, "name: 'index' has another meaning"],
  [{ env: 'new' }, "name: 'new' has another meaning"],
  [{ repository: 'acme' }, 'Write it as OWNER/NAME'],
  [{ repositoryId: 'acme' }, 'repository-id: '],
  [{ sso: 'login' }, 'sso: '],
  [{ tenant: '../x' }, 'not a name for a tenant'],
  [{ tenant: 'vault' }, 'namespaces'],
])('%j is refused, and no folder is created', async (options, message) => {
  const parent = emptyFolder();
  await expect(runNew(join(parent, 'project'), options)).rejects.toThrow(message);
  expect(readdirSync(parent)).toEqual([]);
});

test.each([
  ['package.json', '{ "type": "module" }', 'a project is CommonJS'],
  ['package.json', '{', 'not a JSON object'],
  ['tenants/index.ts', '', 'The folder has tenants/index.ts already'],
])('a folder with %s %j is refused, and stays as it is', async (path, text, message) => {
  const root = emptyFolder();
  writeAll(root, new Map([[path, text]]));
  const before = contentsOf(root);
  await expect(runNew(root)).rejects.toThrow(message);
  expect(contentsOf(root)).toEqual(before);
});

test('if Strongroom cannot be packed, or a file cannot be written, nothing stays', async () => {
  const root = emptyFolder();
  const pack = () => Promise.reject(new UserError('no npm'));
  await expect(createProject({ ...caller(), io: new FakeIo() }, { folder: root, pack })).rejects.toThrow('no npm');
  writeFileSync(join(root, 'tenants'), 'a file');
  await expect(runNew(root)).rejects.toThrow('Nothing was changed');
  expect(contentsOf(root)).toEqual({ tenants: 'a file' });
});

test('a person is asked only for what is not given, and again after a mistake', async () => {
  const typed = ['', '12', acme.account, 'acme/platform', '812345678', '', '', 'cc-1'];
  const io = new FakeIo(typed);
  const answers = await projectAnswers(io, { region: 'eu-central-1' });
  expect(io.messages).toHaveLength(1);
  expect(typed).toEqual([]);
  expect(answers).toMatchObject({ name: 'dev', account: acme.account, region: 'eu-central-1', costCentre: 'cc-1' });
});

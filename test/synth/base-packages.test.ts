import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { stacksAt } from '../../synth/base-branch';
import { loadProject } from '../../synth/load-project';
import { config, Folder } from '../toolkit/review/check/small-project';

/** Stands in for a program. Its one stack shows which library it has loaded, and its variables. */
const program = `
const { mkdirSync, writeFileSync } = require('node:fs');
const out = process.env.CDKTF_OUTDIR;
const locals = { library: require('library'), from: require.resolve('library'), variables: process.env };
const stack = (name) => ({ name, dependencies: [], workingDirectory: '.', synthesizedStackPath: name });
const backend = { s3: { key: 'acme-prod/acme-prod-vault-server/terraform.tfstate' } };
mkdirSync(out);
writeFileSync(out + '/acme-prod-vault-server', JSON.stringify({ locals, terraform: { backend } }));
writeFileSync(out + '/acme-prod-own-backend', '{}');
writeFileSync(out + '/manifest.json', JSON.stringify({ stacks: ['acme-prod-vault-server', 'acme-prod-own-backend'].map(stack) }));
`;

const npm = (cwd: string, args: string) => execFileSync('npm', args.split(' '), { cwd, stdio: 'pipe' });

/** Installs a library from `vendor/`. Its version number never changes. */
function update(repository: Folder, content: string): Folder {
  const scripts = { postinstall: 'exit 1' };
  const source = new Folder().write({
    'package.json': JSON.stringify({ name: 'library', version: '1.0.0', scripts }),
    'index.js': `module.exports = '${content}';`,
  });
  const project = join(repository.root, 'infra');
  npm(source.root, `pack --pack-destination ${project}/vendor`);
  npm(project, 'install --offline --ignore-scripts --no-audit --save-dev ./vendor/library-1.0.0.tgz');
  return repository;
}

// The project is in a subfolder of its repository.
const repository = new Folder().write({
  '.gitignore': 'node_modules\n',
  '.gitattributes': 'infra/vendor export-ignore\n',
});
beforeAll(() => {
  repository.commit().write({
    [`infra/${config}`]: `export default require('strongroom').defineConfig({ organization: { owner: 'acme' }, environments: [] });`,
    'infra/package.json': '{ "name": "acme" }',
    'infra/cdktf.json': '{ "app": "node ../shared/main.js" }',
    'infra/vendor/README.md': '',
    'shared/main.js': "require('../infra/program.js');",
    'infra/program.js': program,
  });
  update(repository, 'old').commit();
  update(repository, 'new').commit();
});

/** Synthesizes a commit from a subfolder of the project. */
async function at(ref: string, variables: Readonly<Record<string, string>> = {}) {
  const said = jest.fn();
  const before = process.env;
  process.env = { ...before, ...variables };
  try {
    const stacks = await repository.inside('infra/vendor', () => stacksAt(loadProject(), ref, said));
    return { stacks, locals: stacks[0]?.locals.config, said: said.mock.calls.join('\n') };
  } finally {
    process.env = before;
  }
}

test('a base with the same lock file uses the installed packages', async () => {
  const { locals, said } = await at('HEAD');
  expect(locals).toMatchObject({ library: 'new', from: join(repository.root, 'infra/node_modules/library/index.js') });
  expect(said).toBe('Synthesizing HEAD');
});

test('a base with another file in vendor/ gets its own packages, without their scripts, and the installed ones stay', async () => {
  const { locals, said } = await at('HEAD^', {
    NODE_ENV: 'production',
    npm_config_local_prefix: join(repository.root, 'infra'),
  });
  expect(locals).toMatchObject({ library: 'old' });
  expect(said).toContain('HEAD^ has other packages than this branch. Installing them');
  expect(repository.read('infra/node_modules/library/index.js')).toContain('new');
});

test("the program of the base gets the project's variables, but no credentials", async () => {
  const names =
    'AWS_ACCESS_KEY_ID AWS_SESSION_TOKEN AWS_PROFILE VAULT_TOKEN ACTIONS_ID_TOKEN_REQUEST_URL GITHUB_TOKEN CI_JOB_JWT NPM_TOKEN TF_VAR_db';
  const credentials = {
    ...Object.fromEntries(names.split(' ').map((name) => [name, 'hidden'])),
    REMOTE: ['https://ci', 'hidden@git.test/a'].join(':'),
  };
  const { locals } = await at('HEAD', { ...credentials, ACME_STAGE: 'blue', AWS_REGION: 'eu-central-1' });
  const variables = locals!['variables'] as Readonly<Record<string, string>>;
  expect(Object.keys(credentials).filter((name) => name in variables)).toEqual([]);
  expect([variables['ACME_STAGE'], variables['AWS_REGION']]).toEqual(['blue', 'eu-central-1']);
});

test('the stacks of a removed environment with a hyphen belong to it', async () => {
  const { stacks } = await at('HEAD');
  expect(stacks.map(({ environment, part }) => [environment.name, part])).toEqual([
    ['acme-prod', 'vault-server'],
    ['acme-prod', 'own-backend'],
  ]);
});

test('before the project existed, there are no stacks', async () => {
  expect(await at('HEAD~2')).toMatchObject({
    stacks: [],
    said: 'HEAD~2 has no infra/cdktf.json, so all stacks are new.',
  });
});

test('a base with other dependencies and no lock file is refused', async () => {
  const current = { 'infra/package.json': repository.read('infra/package.json') };
  repository
    .remove('infra/package-lock.json')
    .replace('infra/package.json', 'library-1', 'library-0')
    .commit()
    .write(current);
  await expect(at('HEAD')).rejects.toThrow("'HEAD' has other dependencies than this branch, and no package-lock.json");
});

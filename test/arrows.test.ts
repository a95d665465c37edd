import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import ts from 'typescript';
import { libraryFolders } from '../config/library';

type Import = readonly [file: string, source: string];

const root = join(__dirname, '..');
const ofProject = [
  'environments',
  'environments/prod',
  'tenants/kgc',
  'examples/tenant',
  'strongroom.config',
  'test/template',
  'scripts/build',
  'bench/synth',
];
const withOwnRules = ['constructs/vault/acl', 'checks/compliance'];
const between = (folders: (index: number) => readonly string[]): readonly Import[] =>
  libraryFolders.flatMap((from, index) =>
    folders(index).map((to) => [`${from}/deep/planted.ts`, `../../${to}/one`] as const),
  );

const refused: readonly Import[] = [
  ...[...libraryFolders, ...withOwnRules].flatMap((folder) =>
    [...ofProject.map((path) => relative(folder, path)), 'strongroom', 'strongroom/constructs/props'].map(
      (source) => [`${folder}/planted.ts`, source] as const,
    ),
  ),
  ...between((index) => libraryFolders.slice(index + 1)),
  ['toolkit/planted.ts', 'listr2'],
  ['index.ts', './environments'],
  ['testing.ts', './test/template'],
  ['cli/commands/start.ts', '../../environments'],
  ['cli/commands/start.ts', '../../region/tools'],
  ['constructs/vault/acl/planted.ts', 'cdktf'],
  ['constructs/vault/acl/planted.ts', '../principal'],
  ['checks/compliance/planted.ts', 'zod'],
  ['checks/compliance/planted.ts', '../../constructs/props'],
  ['constructs/compliance/declared.ts', 'cdktf'],
];
const allowed: readonly Import[] = [
  ...between((index) => libraryFolders.slice(0, index).filter((folder) => folder !== 'region')),
  ['cli/planted.ts', './strongroom'],
  ['cli/region.ts', '../region/up'],
  ['constructs/vault/acl/planted.ts', '../../user-error'],
  ['checks/compliance/planted.ts', 'node:fs'],
  // As the first release wrote a tenant and an environment.
  ['tenants/planted.ts', '../constructs/vault/workload'],
  ['tenants/planted.ts', './tenant'],
  ['environments/planted.ts', './environment'],
];

/** Runs Biome on files with the configuration of this repository. @returns rule, file and line of each finding. */
function findingsIn(command: 'lint' | 'check', files: Readonly<Record<string, string>>): readonly string[] {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'arrows-')));
  for (const file of ['biome.json', 'scripts']) cpSync(join(root, file), join(folder, file), { recursive: true });
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
  const args = [command, '--vcs-enabled=false', '--reporter=github', '--max-diagnostics=none', ...Object.keys(files)];
  const { stdout } = spawnSync(join(root, 'node_modules/.bin/biome'), args, { cwd: folder, encoding: 'utf8' });
  rmSync(folder, { recursive: true });
  const found = [...stdout.matchAll(/title=(?:\w+\/)*(\w+),file=([^,]+),line=(\d+)/g)];
  return [...new Set(found.map(([, rule, file, line]) => `${rule} ${file!.replace(`${folder}/`, '')}:${line}`))].sort();
}

test.each(["export * from 'SOURCE'", "import('SOURCE')"])(
  'the linter refuses %s only if it breaks the dependency rules between folders',
  (statement) => {
    const files: Record<string, string> = {};
    const byPlace = new Map<string, Import>();
    for (const [file, source] of [...refused, ...allowed]) {
      const before = files[file] ?? '';
      byPlace.set(`noRestrictedImports ${file}:${before.split('\n').length}`, [file, source]);
      files[file] = `${before}${statement.replace('SOURCE', source)};\n`;
    }
    const found = findingsIn('lint', files).flatMap((place) => byPlace.get(place)?.join(' imports ') ?? []);
    expect(found.sort()).toEqual(refused.map((one) => one.join(' imports ')).sort());
  },
);

test('the library can require only other packages, because those rules do not see require', () => {
  const text = "require('../scripts/build');\nrequire('strongroom');\nrequire('esbuild');\n";
  const library = ['index.ts', ...libraryFolders.map((folder) => `${folder}/planted.ts`)];
  const files = Object.fromEntries([...library, 'test/planted.ts'].map((file) => [file, text]));
  expect(findingsIn('lint', files)).toEqual(library.flatMap((file) => [`plugin ${file}:1`, `plugin ${file}:2`]).sort());
});

test.each([
  ['toolkit/deploy/planted.ts', true],
  ['cli/planted.ts', false],
])('the linter keeps the terminal and the variables of the process out of operations: %s', (file, isRefused) => {
  const lines = [
    "import 'node:process';",
    "console.log('done');",
    'process.exitCode = 1;',
    "process.env['VAULT_TOKEN'] = '';",
    'export const { env } = process;',
    'export const isTerminal = process.stdin.isTTY;',
    'export const s3 = new S3Client({});',
  ];
  const expected = isRefused ? lines.map((_, index) => `plugin ${file}:${index + 1}`) : [];
  expect(findingsIn('lint', { [file]: lines.join('\n') })).toEqual(expected);
});

test('the linter refuses a circle of types in every folder', () => {
  const files = [...libraryFolders, 'test'].flatMap((folder) => [
    [`${folder}/a.ts`, "import type { B } from './b';\n\nexport type A = B[];\n"],
    [`${folder}/b.ts`, "import type { A } from './a';\n\nexport type B = A[];\n"],
  ]);
  expect(findingsIn('lint', Object.fromEntries(files))).toEqual(
    files.map(([file]) => `noImportCycles ${file}:1`).sort(),
  );
});

test('the lists of environments and tenants can have their imports in any order', () => {
  const text =
    "import { prod } from './prod';\nimport { added } from './added';\n\nexport const all = [prod, added];\n";
  const files = { 'environments/index.ts': text, 'tenants/index.ts': text, 'tenants/other.ts': text };
  expect(findingsIn('check', files)).toEqual(['organizeImports tenants/other.ts:1']);
});

test('the command line loads the region only when a command needs it', () => {
  expect(readFileSync(join(root, 'cli/commands/start.ts'), 'utf8')).not.toMatch(/(from|^import) '[./]+region\b/m);
});

test('the example project uses only public imports', () => {
  // Not what a team adds to its clone: that can import the library by relative paths.
  const shipped = [
    ...['main.ts', 'strongroom.config.ts', 'examples/*.ts'],
    ...['index', 'environment', 'organization', 'dev', 'staging', 'prod', 'dr', 'local'].map(
      (name) => `environments/${name}.ts`,
    ),
    ...['index', 'tenant', 'ecommerce', 'gitops', 'kgc', 'smart-dairy'].flatMap((name) => [
      `tenants/${name}.ts`,
      `tenants/${name}/*.ts`,
    ]),
  ];
  const files = execFileSync('git', ['ls-files', ...shipped], { cwd: root, encoding: 'utf8' })
    .trim()
    .split('\n');
  const isPublic = (file: string, source: string) =>
    source.startsWith('.')
      ? /^(environments|tenants|examples|strongroom\.config)(\/|$)/.test(join(dirname(file), source))
      : !/^strongroom\/(?!constructs\/|testing$)/.test(source);
  const found = files.flatMap((file) =>
    ts
      .preProcessFile(readFileSync(join(root, file), 'utf8'), true, true)
      .importedFiles.flatMap(({ fileName }) => (isPublic(file, fileName) ? [] : `${file} imports ${fileName}`)),
  );
  expect(files).toEqual(expect.arrayContaining(['main.ts', 'tenants/kgc.ts', 'environments/prod.ts']));
  expect(found).toEqual([]);
});

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { caller } from '../../../../cli/caller';
import { followingVersions } from '../../../../toolkit/project/update/manifest';
import { vendored } from '../../../../toolkit/project/update/vendor';
import { writeAll } from '../../../../toolkit/project/write-all';
import { contentsOf, emptyFolder } from '../../../cli/new-project';
import { runProgram } from '../../../cli/run-program';
import { FakeIo } from '../../../context';

const quiet = () => ({ ...caller(), io: new FakeIo() });

/** Returns the folder of a built package without dependencies, whose command writes its version or fails. */
function built(version: string, { fails = false, ...manifest }: Record<string, unknown> = {}): string {
  const folder = join(emptyFolder(), 'package');
  const files = {
    'package.json': JSON.stringify({ name: 'strongroom', version, ...manifest }),
    'dist/cli/strongroom.js': '',
    'cli/bin.js': fails
      ? 'process.exit(2)'
      : `fs = require('fs'); fs.writeFileSync('generated', '${version} ' + process.argv.slice(2))`,
  };
  writeAll(folder, new Map(Object.entries(files)));
  return folder;
}

function tarballOf(folder: string): string {
  execFileSync('tar', ['-czf', 'packed.tgz', 'package'], { cwd: join(folder, '..') });
  return join(folder, '../packed.tgz');
}

test('the name in vendor/ depends on the files, and not on what they were packed from', async () => {
  const folder = built('1.0.0');
  const { path } = await vendored(quiet(), tarballOf(folder));
  expect(path).toMatch(/^vendor\/strongroom-1\.0\.0-[\da-f]{8}\.tgz$/);
  writeAll(folder, new Map([['node_modules/other/index.js', '']]));
  expect((await vendored(quiet(), folder)).path).toBe(path);
  writeFileSync(join(folder, 'dist/cli/strongroom.js'), '// changed');
  expect((await vendored(quiet(), folder)).path).not.toBe(path);
});

test('a clone and its Git URL are built by npm, and give the same file', async () => {
  const clone = built('1.0.0', { scripts: { prepare: 'node build.js' }, files: ['cli', 'dist'] });
  const build = "require('fs').writeFileSync('dist/cli/strongroom.js', '// built')";
  writeAll(clone, new Map(Object.entries({ 'index.ts': '', 'build.js': build })));
  const git = 'git init -q && git add -A && git -c user.name=ann -c user.email=ann@acme.test commit -qm first';
  execFileSync('sh', ['-c', git], { cwd: clone });
  await expect(vendored(quiet(), clone)).rejects.toThrow('Run npm ci there first.');
  mkdirSync(join(clone, 'node_modules'));
  const { path, tarball } = await vendored(quiet(), clone);
  expect(String(gunzipSync(tarball))).toContain('// built');
  expect((await vendored(quiet(), `git+file://${clone}`)).path).toBe(path);
});

test.each([
  ['a name in a registry', () => 'strongroom@latest', "There is no file or folder 'strongroom@latest'"],
  ['a URL without TLS', () => 'http://ann:token@git.example/x', "There is no file or folder 'http://git.example/x'"],
  ['another package', () => tarballOf(built('1.0.0', { name: 'other' })), 'is not Strongroom'],
  ['a version that is a path', () => built('1/../../x'), 'is not Strongroom'],
  ['an empty folder', emptyFolder, 'is not Strongroom'],
  ['another file', () => __filename, 'is not a complete tarball'],
])('%s is refused', async (_, source, message) => {
  await expect(vendored(quiet(), source())).rejects.toThrow(message);
});

test('packages follow the tested versions, unless the project has chosen a newer peer or another tool', () => {
  const peerDependencies = { same: '*', older: '*', newer: '*', added: '*' };
  const library = (version: string) => ({
    peerDependencies,
    devDependencies: Object.fromEntries(
      [...Object.keys(peerDependencies), 'jest', 'tsx', 'typescript'].map((name) => [name, version]),
    ),
  });
  const own = {
    dependencies: { same: '1.2.0', older: '^1.9.0', newer: '1.11.0' },
    devDependencies: { jest: '1.2.0', tsx: '1.0.0' },
  };
  expect(Object.keys(followingVersions(own, library('1.2.0'), library('1.10.0')))).toEqual([
    'same',
    'older',
    'added',
    'jest',
  ]);
});

describe('in a project', () => {
  const root = emptyFolder();
  const update = async (...args: readonly string[]) => {
    const before = process.cwd();
    process.chdir(join(root, 'vendor'));
    const quiet = { npm_config_offline: 'true', npm_config_loglevel: 'silent' };
    return runProgram(['update', ...args], quiet).finally(() => process.chdir(before));
  };
  const installed = () => JSON.parse(readFileSync(join(root, 'node_modules/strongroom/package.json'), 'utf8')).version;
  const inVendor = () => Object.keys(contentsOf(join(root, 'vendor')));

  beforeAll(async () => {
    const { path, tarball } = await vendored(quiet(), built('1.0.0'));
    const manifest = JSON.stringify({ name: 'acme', dependencies: { strongroom: `file:${path}` } });
    writeAll(root, new Map(Object.entries({ [path]: tarball, 'package.json': manifest, 'strongroom.config.ts': '' })));
  });

  test("an update replaces the file in vendor/, the lock file follows, and the new version's check runs", async () => {
    expect(await update(tarballOf(built('2.0.0')))).toMatchObject({ status: 0 });
    const [file, ...others] = inVendor();
    expect([file, others, installed()]).toEqual([expect.stringContaining('2.0.0'), [], '2.0.0']);
    const files = contentsOf(root);
    expect(JSON.parse(files['package-lock.json']!).packages['node_modules/strongroom'].resolved).toBe(
      `file:vendor/${file}`,
    );
    expect(files['generated']).toBe('2.0.0 check,--write');
  });

  test.each([
    ['its check failed', { fails: true }],
    ['npm install failed', { dependencies: { missing: 'file:missing.tgz' } }],
  ])('if %s, the project is as it was', async (reason, options) => {
    const before = contentsOf(root);
    expect(await update(built('3.0.0', options))).toMatchObject({ status: 1, stderr: expect.stringContaining(reason) });
    expect([contentsOf(root), installed()]).toEqual([before, '2.0.0']);
  });

  test('with --keep, a version stays although its check failed', async () => {
    expect(await update(built('3.0.0', { fails: true }), '--keep')).toMatchObject({ status: 1 });
    expect([inVendor(), installed()]).toEqual([[expect.stringContaining('3.0.0')], '3.0.0']);
  });
});

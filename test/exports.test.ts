import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { libraryRoot } from '../config/library';
import { publicConstructFiles } from '../scripts/public-constructs';
import { Folder } from './toolkit/review/check/small-project';

const modules = readdirSync(join(libraryRoot, 'constructs'), { recursive: true, encoding: 'utf8' })
  .flatMap((file) => (file.endsWith('.ts') ? `constructs/${file.slice(0, -3)}` : []))
  .sort();
const internal = modules.filter((name) => name.includes('/internal/'));

/** Has the package installed, with empty modules. */
const project = new Folder().write({
  'node_modules/strongroom/package.json': readFileSync(join(libraryRoot, 'package.json'), 'utf8'),
  ...Object.fromEntries(
    modules.flatMap((name) => ['js', 'd.ts'].map((ending) => [`node_modules/strongroom/dist/${name}.${ending}`, ''])),
  ),
});
const main = join(project.root, 'main.ts');

// The loader of the tests would resolve `strongroom` to this clone.
test('Node.js loads all of constructs/ but the internal folders: list each in `exports` of package.json', () => {
  const script = `for (const name of process.argv.slice(1)) try { require('strongroom/' + name) } catch { console.log(name) }`;
  const blocked = execFileSync(process.execPath, ['-e', script, ...modules], { cwd: project.root, env: {} });
  expect(String(blocked).trim().split('\n')).toEqual(internal);
});

test.each(['Node10', 'Node16', 'Bundler'] as const)(
  'TypeScript (%s) finds all but the internal folders: list each in `typesVersions` too',
  (kind) => {
    const options = { moduleResolution: ts.ModuleResolutionKind[kind] };
    const isFound = (name: string) => ts.resolveModuleName(`strongroom/${name}`, main, options, ts.sys).resolvedModule;
    expect(modules.filter((name) => !isFound(name))).toEqual(internal);
  },
);

test('the API report and the reference read all but the internal folders', () => {
  const files = publicConstructFiles(libraryRoot);
  expect(modules.filter((name) => !files.includes(`${name}.ts`))).toEqual(internal);
});

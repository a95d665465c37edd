// Writes dist/: compiled code with types and source maps, the files that it reads, and the bundles.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Bundle, bundle, bundles } from '../config/bundles';
import { libraryFolders, libraryRoot } from '../config/library';

const dist = join(libraryRoot, 'dist');
rmSync(dist, { recursive: true, force: true });
execFileSync(process.execPath, [require.resolve('typescript/bin/tsc'), '-p', 'tsconfig.package.json'], {
  cwd: libraryRoot,
  // `npm pack --json` owns standard output.
  stdio: ['ignore', process.stderr, process.stderr],
});

const isRead = (path: string) =>
  statSync(path).isDirectory() || !/\.(tsx?|css|pyc)$|(tsconfig\.json|bin\.js)$/.test(path);
for (const folder of libraryFolders)
  cpSync(join(libraryRoot, folder), join(dist, folder), { recursive: true, filter: isRead });

mkdirSync(join(dist, 'bundles'));
for (const name of Object.keys(bundles) as Bundle[]) writeFileSync(join(dist, 'bundles', name), bundle(name));

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, realpathSync, statSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { newCommand } from '../../cli/project/new';
import { libraryRoot } from '../../config/library';

export const emptyFolder = () => realpathSync(mkdtempSync(join(tmpdir(), 'strongroom-new-')));

/** Stands in for the packed Strongroom, which takes a minute to build. */
export const packed = {
  path: 'vendor/strongroom-0.2.0-0123abcd.tgz',
  tarball: Buffer.from('tarball'),
  manifest: JSON.parse(readFileSync(join(libraryRoot, 'package.json'), 'utf8')),
};

/** Returns what `work` prints. */
export async function printedBy(work: () => unknown): Promise<string> {
  const log = jest.spyOn(console, 'log').mockImplementation(() => {});
  try {
    await work();
    return log.mock.calls.join('\n');
  } finally {
    log.mockRestore();
  }
}

/** Runs `strongroom new` in this process, and returns what it prints. */
export function runNew(root: string, options: Parameters<typeof newCommand>[1] = {}): Promise<string> {
  return printedBy(() => newCommand(root, { ...options, pack: async () => packed }));
}

/** Lets this process load a new project. */
export function linkPackages(root: string): void {
  mkdirSync(join(root, 'node_modules'));
  symlinkSync(join(libraryRoot, 'node_modules/constructs'), join(root, 'node_modules/constructs'));
}

/** Returns the texts of all files by their paths, apart from packages and what Git ignores. Folders have no text. */
export function contentsOf(root: string): Record<string, string> {
  const paths = readdirSync(root)
    .filter((name) => name !== 'node_modules' && name !== '.strongroom')
    .flatMap((name) => {
      const isFolder = statSync(join(root, name)).isDirectory();
      const below = isFolder ? readdirSync(join(root, name), { recursive: true, encoding: 'utf8' }) : [];
      return [name, ...below.map((path) => `${name}/${path}`)];
    });
  const textOf = (file: string) => (statSync(file).isFile() ? readFileSync(file, 'utf8') : '');
  return Object.fromEntries(paths.map((path) => [path, textOf(join(root, path))]));
}

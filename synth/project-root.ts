import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { configFile } from '../config/library';
import { UserError } from '../constructs/user-error';

/** Returns the nearest folder with strongroom.config.ts, from `folder` upwards. */
export function findProjectRoot(folder: string = process.cwd()): string | undefined {
  if (existsSync(join(folder, configFile))) return folder;
  return dirname(folder) === folder ? undefined : findProjectRoot(dirname(folder));
}

/** Returns the root of the project that the current folder belongs to. @throws UserError if there is none. */
export function requireProjectRoot(): string {
  const root = findProjectRoot();
  if (root !== undefined) return root;
  throw new UserError(
    `There is no ${configFile} in this folder or above it. Change to a project, or create one: npx strongroom new`,
  );
}

/** Returns the path of a file of the project, relative to the current folder. Outside a project, the current folder is its root. */
export function inProject(...path: readonly string[]): string {
  return relative(process.cwd(), join(findProjectRoot() ?? '.', ...path)) || '.';
}

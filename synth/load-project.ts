import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { runsFromSource } from '../config/library';
import { configFile, type Project, readProject } from '../config/project';
import { UserError } from '../constructs/user-error';

/** Returns the nearest folder with strongroom.config.ts, from `folder` upwards. */
export function findProjectRoot(folder: string = process.cwd()): string | undefined {
  if (existsSync(join(folder, configFile))) return folder;
  return dirname(folder) === folder ? undefined : findProjectRoot(dirname(folder));
}

/** Returns the path of a file of the project, relative to the current folder. Outside a project, the current folder is its root. */
export function inProject(...path: readonly string[]): string {
  return relative(process.cwd(), join(findProjectRoot() ?? '.', ...path)) || '.';
}

/**
 * Loads the project that the current folder belongs to. Node.js runs its files once in a process.
 *
 * @throws UserError if there is no project, or if it has a mistake.
 */
export function loadProject(): Project {
  const root = findProjectRoot();
  if (root === undefined) {
    throw new UserError(
      `There is no ${configFile} in this folder or above it. Change to a project, or create one: npx strongroom new`,
    );
  }
  const exported = inFolder(root, () => {
    registerLoader();
    return require(join(root, configFile)).default;
  });
  if (exported === undefined) {
    throw new UserError(`${configFile} has no default export. Write: export default defineConfig({ … });`);
  }
  return readProject(exported, root);
}

/** Runs a project's code in its root, as `cdktf` does, so that its relative paths mean the same in every folder. */
export function inFolder<Result>(folder: string, work: () => Result): Result {
  const before = process.cwd();
  process.chdir(folder);
  try {
    return work();
  } finally {
    process.chdir(before);
  }
}

let hasLoader = runsFromSource;

/** The loader shares Node's cache of modules, so the project gets the running copy of Strongroom. `tsx.require` would load another one. */
function registerLoader(): void {
  if (!hasLoader) require('tsx/cjs/api').register();
  hasLoader = true;
}

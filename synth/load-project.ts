import { join } from 'node:path';
import { configFile, runsFromSource } from '../config/library';
import { type Project, readProject } from '../config/project';
import { UserError } from '../constructs/user-error';
import { requireProjectRoot } from './project-root';

export { findProjectRoot, inProject } from './project-root';

/**
 * Loads the project that the current folder belongs to. Node.js runs its files once in a process.
 *
 * @throws UserError if there is no project, or if it has a mistake.
 */
export function loadProject(): Project {
  return projectAt(requireProjectRoot());
}

/** Loads the project whose configuration is in `root`. @throws UserError if it has a mistake. */
export function projectAt(root: string): Project {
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

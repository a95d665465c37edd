import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, symlinkSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { UserError } from '../constructs/user-error';
import { withoutCredentials } from './without-credentials';

/** The files of another commit, in a temporary folder. */
export interface Checkout {
  /** The commit, as the user has named it. */
  readonly ref: string;
  readonly root: string;
  /** Root of the repository that the user works in. */
  readonly repository: string;
  /** Folder of the project below both roots, with a slash at its end. Empty if it is the root. */
  readonly project: string;
}

interface LockedPackage {
  readonly version?: string;
  readonly integrity?: string;
  readonly resolved?: string;
  readonly link?: boolean;
}

/** What npm needs to reach a private registry. No script of a package runs that could read it. */
const registryAccess = /^(npm_|NODE_AUTH_TOKEN$|https?_proxy$)/i;

/**
 * Gives a checkout the packages of its own lock file: links to the installed ones if they are the same, else a new installation.
 *
 * @returns the folders with the commands of these packages.
 * @throws UserError if they differ and cannot be installed.
 */
export function providePackages(checkout: Checkout, report: (message: string) => void): readonly string[] {
  const { root, repository, project } = checkout;
  const folders = upwards(join(project, '.'));
  // With workspaces, the lock file is above the project.
  const locked = folders.find((folder) => existsSync(join(root, folder, 'package-lock.json')));
  if (locked === undefined ? hasSameDependencies(checkout) : hasSamePackages(checkout, locked)) {
    for (const folder of folders) {
      const [installed, link] = [join(repository, folder, 'node_modules'), join(root, folder, 'node_modules')];
      if (existsSync(installed) && !existsSync(link)) symlinkSync(installed, link, 'junction');
    }
  } else install(checkout, locked, report);
  return folders.map((folder) => join(root, folder, 'node_modules/.bin'));
}

function upwards(folder: string): readonly string[] {
  return folder === '.' ? [folder] : [folder, ...upwards(dirname(folder))];
}

function hasSamePackages({ root, repository }: Checkout, folder: string): boolean {
  const [theirs, ours] = [root, repository].map((top) => packagesIn(join(top, folder, 'package-lock.json')));
  // An installed link to a folder of the repository leads to the files of this branch.
  const isInside = ({ link, resolved = '' }: LockedPackage) =>
    link && !normalize(join(folder, resolved)).startsWith('..');
  return theirs !== undefined && isDeepStrictEqual(theirs, ours) && ![...theirs.values()].some(isInside);
}

/** Returns what identifies each package. The checksum tells two files in `vendor/` of the same version apart. */
function packagesIn(lockFile: string): ReadonlyMap<string, LockedPackage> | undefined {
  const packages = jsonIn(lockFile)?.['packages'] as Readonly<Record<string, LockedPackage>> | undefined;
  if (!packages) return undefined;
  return new Map(
    Object.entries(packages)
      .filter(([path]) => path !== '')
      .map(([path, { version = '', integrity = '', resolved = '', link = false }]) => [
        path,
        // With a checksum, it does not matter which registry has served it.
        { version, integrity, link, resolved: integrity ? '' : resolved },
      ]),
  );
}

/** Without a lock file of npm, only package.json says what a commit needs. */
function hasSameDependencies({ root, repository, project }: Checkout): boolean {
  const [theirs, ours] = [root, repository].map((top) => {
    const { dependencies, devDependencies } = jsonIn(join(top, project, 'package.json')) ?? {};
    return { dependencies, devDependencies };
  });
  return isDeepStrictEqual(theirs, ours);
}

/** Undefined if the file is missing or damaged. */
function jsonIn(file: string): Readonly<Record<string, unknown>> | undefined {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return undefined;
  }
}

function install({ ref, root }: Checkout, folder: string | undefined, report: (message: string) => void): void {
  if (folder === undefined) {
    throw new UserError(
      `'${ref}' has other dependencies than this branch, and no package-lock.json to install them from. Commit that file there first.`,
    );
  }
  const command = 'npm ci --ignore-scripts --prefer-offline --include=dev --no-audit --no-fund';
  report(`${ref} has other packages than this branch. Installing them in a temporary folder: ${command}`);
  const env = withoutCredentials(process.env, registryAccess);
  // Standard output belongs to the review.
  const { status } = spawnSync(command, { shell: true, cwd: join(root, folder), env, stdio: ['ignore', 2, 2] });
  if (status !== 0) {
    throw new UserError(
      `The packages of '${ref}' cannot be installed, so there is nothing to compare with. npm has printed the reason.`,
    );
  }
}

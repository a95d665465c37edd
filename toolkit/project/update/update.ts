import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { UserError } from '../../../constructs/user-error';
import { withoutSignals } from '../../clients/process';
import type { Caller } from '../../context';
import { pathIn } from '../../paths';
import { backUp, writeAll } from '../write-all';
import { followingVersions, type Manifest, manifestText, parseManifest, versionIn, withVersions } from './manifest';
import { vendored, vendoredDependency } from './vendor';

export interface UpdateOptions {
  /** Folder of the project. Only the new version loads its configuration. */
  readonly root: string;
  /** The new version: a tarball, a folder or a Git URL. */
  readonly source: string;
  /** Whether the new version stays if its check fails. */
  readonly keep?: boolean;
}

export interface UpdateResult {
  /** Path of Strongroom in the project. */
  readonly tarball: string;
  /** Whether the project had this version already. */
  readonly isSame: boolean;
  /** Whether the check of the new version passed. It can be false only with `keep`. */
  readonly isChecked: boolean;
  /** The other packages whose versions have changed. */
  readonly packages: readonly { readonly name: string; readonly before: string | undefined; readonly now: string }[];
}

/**
 * Replaces the project's Strongroom, and updates the generated files with the new version. After a failure, the project is as it was.
 * This file imports everything at its start, because npm replaces the running package.
 */
export async function update(caller: Caller, { root, source, keep }: UpdateOptions): Promise<UpdateResult> {
  const text = existsSync(join(root, 'package.json')) ? readFileSync(join(root, 'package.json'), 'utf8') : '{}';
  const own = parseManifest(text);
  const dependency = versionIn(own, 'strongroom');
  if (dependency === undefined) {
    const instead = own.name === 'strongroom' ? 'Update a clone with Git' : 'Add it, and run npm install';
    throw new UserError(`${pathIn({ root }, 'package.json')} does not depend on strongroom. ${instead}.`);
  }
  const now = await vendored(caller, source);
  const old = vendoredDependency.exec(dependency)?.[1];
  const isSame = old === now.path && existsSync(join(root, old));
  const following = followingVersions(own, installedIn(root)?.manifest ?? {}, now.manifest);
  const manifest = manifestText(withVersions(own, { ...following, strongroom: `file:${now.path}` }), text);
  // The lock file has the checksum of the compressed file, which depends on the version of Node.js.
  const files = new Map<string, string | Buffer>(isSame ? [] : [[now.path, now.tarball]]).set('package.json', manifest);

  return withoutSignals(async () => {
    const restoreLock = backUp(root, ['package-lock.json']);
    const undo = writeAll(root, files);
    caller.io.info(`Installing ${now.path}`);
    const isInstalled = install(caller, root);
    const isChecked = isInstalled && check(caller, root);
    if (!isChecked && !(isInstalled && keep)) {
      caller.io.info('Restoring the version from before');
      undo();
      restoreLock();
      const packages = install(caller, root) ? '' : ' Run npm ci to restore its packages.';
      restoreLock();
      const wayOut = isInstalled ? ' To correct the project with the new version installed, add --keep.' : '';
      const reason = isInstalled ? 'its check failed' : 'npm install failed';
      throw new UserError(
        `The new version was not taken, because ${reason}. The project is as it was.${packages}${wayOut}`,
      );
    }
    if (old !== undefined && !isSame) rmSync(join(root, old), { force: true });
    const packages = Object.entries(following).map(([name, version]) => ({
      name,
      before: versionIn(own, name),
      now: version,
    }));
    return { tarball: now.path, isSame, isChecked, packages };
  });
}

/** Looks where Node.js looks, without its cache. */
function installedIn(root: string): { readonly folder: string; readonly manifest: Manifest } | undefined {
  const folder = join(root, 'node_modules/strongroom');
  const file = join(folder, 'package.json');
  if (existsSync(file)) return { folder, manifest: parseManifest(readFileSync(file, 'utf8')) };
  return dirname(root) === root ? undefined : installedIn(dirname(root));
}

/** Without install scripts, as pipelines install. */
function install(caller: Caller, root: string): boolean {
  return succeeds(caller, root, 'npm', 'install', '--ignore-scripts', '--include=dev', '--no-audit', '--no-fund');
}

/** It writes nothing if it fails. */
function check(caller: Caller, root: string): boolean {
  const { folder } = installedIn(root) ?? {};
  return (
    folder !== undefined && succeeds(caller, root, process.execPath, join(folder, 'cli/bin.js'), 'check', '--write')
  );
}

function succeeds(caller: Caller, cwd: string, program: string, ...args: readonly string[]): boolean {
  const { status, error } = spawnSync(program, args, {
    cwd,
    env: caller.identity.variables,
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  if (error) caller.io.info(`${program} cannot be started: ${error.message}`);
  return status === 0;
}

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { configFile } from '../../../config/library';
import { UserError } from '../../../constructs/user-error';
import { findProjectRoot, inProject } from '../../../synth/load-project';
import { withoutSignals } from '../../clients/process';
import { backUp, writeAll } from '../write-all';
import { followingVersions, type Manifest, manifestText, parseManifest, versionIn, withVersions } from './manifest';
import { vendored, vendoredDependency } from './vendor';

interface UpdateOptions {
  /** Whether the new version stays if its check fails. */
  readonly keep?: boolean;
}

/**
 * Replaces the project's Strongroom, and updates the generated files with the new version. After a failure, the project is as it was.
 * This file imports everything at its start, because npm replaces the running package.
 */
export async function update(source: string, { keep }: UpdateOptions): Promise<void> {
  const root = findProjectRoot();
  if (root === undefined)
    throw new UserError(`There is no ${configFile} in this folder or above it. Change to the project to update.`);
  const text = existsSync(join(root, 'package.json')) ? readFileSync(join(root, 'package.json'), 'utf8') : '{}';
  const own = parseManifest(text);
  const dependency = versionIn(own, 'strongroom');
  if (dependency === undefined) {
    const instead = own.name === 'strongroom' ? 'Update a clone with Git' : 'Add it, and run npm install';
    throw new UserError(`${inProject('package.json')} does not depend on strongroom. ${instead}.`);
  }
  const now = await vendored(source);
  const old = vendoredDependency.exec(dependency)?.[1];
  const isSame = old === now.path && existsSync(join(root, old));
  const following = followingVersions(own, installedIn(root)?.manifest ?? {}, now.manifest);
  const manifest = manifestText(withVersions(own, { ...following, strongroom: `file:${now.path}` }), text);
  // The lock file has the checksum of the compressed file, which depends on the version of Node.js.
  const files = new Map<string, string | Buffer>(isSame ? [] : [[now.path, now.tarball]]).set('package.json', manifest);

  await withoutSignals(async () => {
    const restoreLock = backUp(root, ['package-lock.json']);
    const undo = writeAll(root, files);
    console.error(`Installing ${now.path}`);
    const isInstalled = install(root);
    const isChecked = isInstalled && check(root);
    if (!isChecked && !(isInstalled && keep)) {
      console.error('Restoring the version from before');
      undo();
      restoreLock();
      const packages = install(root) ? '' : ' Run npm ci to restore its packages.';
      restoreLock();
      const wayOut = isInstalled ? ' To correct the project with the new version installed, add --keep.' : '';
      const reason = isInstalled ? 'its check failed' : 'npm install failed';
      throw new UserError(
        `The new version was not taken, because ${reason}. The project is as it was.${packages}${wayOut}`,
      );
    }
    if (old !== undefined && !isSame) rmSync(join(root, old), { force: true });
    console.log(isSame ? `\nThe project has ${now.path} already.` : `\nThe project now depends on ${now.path}.`);
    for (const [name, version] of Object.entries(following))
      console.log(`  ${name} ${versionIn(own, name) ?? 'is new'} -> ${version}`);
    if (!isChecked)
      throw new UserError('Its check failed. Correct the project, then run npx strongroom check --write.');
    if (!isSame) console.log('To see what it changes, run npx strongroom plan --base main. Then commit all files.');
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
function install(root: string): boolean {
  return succeeds(root, 'npm', 'install', '--ignore-scripts', '--include=dev', '--no-audit', '--no-fund');
}

/** It writes nothing if it fails. */
function check(root: string): boolean {
  const { folder } = installedIn(root) ?? {};
  return folder !== undefined && succeeds(root, process.execPath, join(folder, 'cli/bin.js'), 'check', '--write');
}

function succeeds(cwd: string, program: string, ...args: readonly string[]): boolean {
  const { status, error } = spawnSync(program, args, { cwd, stdio: ['ignore', 'inherit', 'inherit'] });
  if (error) console.error(`${program} cannot be started: ${error.message}`);
  return status === 0;
}

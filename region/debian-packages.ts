import { mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../constructs/user-error';
import { finish, output, type Progress } from '../toolkit/toolchain/tool';

/** Installs as if nothing was installed yet, without the locks of this machine's package manager. */
const intoNothing = ['-o', 'Dir::State::status=/dev/null', '-o', 'Debug::NoLocking=1', '--no-install-recommends'];

/**
 * The packages and their dependencies, with versions.
 *
 * @throws UserError if this machine has no Debian packages.
 */
export async function resolvePackages(packages: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const simulated = await output('apt-get', '--simulate', ...intoNothing, 'install', ...packages);
  if (simulated === undefined) {
    throw new UserError(
      `apt-get finds no ${packages.join(', ')}. Run apt-get update on a machine with Debian or Ubuntu.`,
    );
  }
  return new Map([...simulated.matchAll(/^Inst (\S+) \((\S+)/gm)].map(([, name, version]) => [name!, version!]));
}

/** Unpacks the packages and their dependencies into `root`. Their scripts do not run. */
export async function installPackages(packages: readonly string[], root: string, progress: Progress): Promise<void> {
  const downloads = join(root, '.packages');
  mkdirSync(join(downloads, 'partial'), { recursive: true });
  const target = ['-o', `Dir::Cache::archives=${downloads}`];
  await finish(['apt-get', '--yes', '--download-only', ...intoNothing, ...target, 'install', ...packages], progress);
  for (const folder of ['bin', 'sbin', 'lib', 'lib64']) {
    mkdirSync(join(root, 'usr', folder), { recursive: true });
    symlinkSync(`usr/${folder}`, join(root, folder));
  }
  const unpack = 'dpkg-deb --fsys-tarfile "$1" | tar --extract --keep-directory-symlink --directory "$2"';
  for (const file of readdirSync(downloads).filter((name) => name.endsWith('.deb'))) {
    await finish(['sh', '-ec', unpack, 'unpack', join(downloads, file), root], progress);
  }
  rmSync(downloads, { recursive: true });
}

import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { providers } from '../config/versions';
import { lockFileName, locksText, type ProviderLock, readLocks } from './lock-file';
import { findProjectRoot, inProject } from './project-root';
import { terraformProgram } from './terraform-program';

/** File of a project with the checksums of its providers. It has the format of a dependency lock file. */
export const checksumsFile = 'providers.lock.hcl';

/** With the value `off`, no checksum is verified. For a mirror of other builds than the project's, as in a region on one machine. */
export const checksumsVariable = 'STRONGROOM_PROVIDER_CHECKSUMS';

type Provider = Omit<ProviderLock, 'hashes'>;

const isOff = () => process.env[checksumsVariable] === 'off';

/** The providers of the table of versions. */
function pinnedProviders(registry: string): readonly Provider[] {
  return Object.entries(providers).map(([name, version]) => ({ address: `${registry}/hashicorp/${name}`, version }));
}

/** Returns a warning if the project has no checksums for some of the providers that it uses now. */
export function missingChecksums(root: string): string | undefined {
  const locks = readLocks(join(root, checksumsFile));
  const { product, registry } = terraformProgram();
  const missing = pinnedProviders(registry).filter((provider) => hashesIn(locks, provider).length === 0);
  if (missing.length === 0) return undefined;
  const names = missing.map(({ address, version }) => `${address.split('/').at(-1)} ${version}`).join(', ');
  const problem = locks.length === 0 ? `The project has no ${checksumsFile}` : `${checksumsFile} lacks ${names}`;
  return `${problem}, so ${product} accepts any package of these providers. Run npx strongroom providers lock, and commit the file.`;
}

/**
 * Writes the lock file of a folder: the providers that its configuration requires, with the checksums that the project has committed.
 * Without those, it keeps the checksums of what is installed in the folder, so that Terraform does not download it again.
 */
export function writeLockFile(directory: string, registry: string = terraformProgram().registry): void {
  const file = join(directory, lockFileName);
  const committed = committedLocks(directory);
  const installed = readLocks(file).filter(({ address, version }) =>
    existsSync(join(directory, '.terraform/providers', address, version)),
  );
  const locks = requiredIn(directory, registry).map((provider) => {
    const hashes = [committed, installed].map((some) => hashesIn(some, provider)).find(({ length }) => length > 0);
    return { ...provider, hashes: isOff() ? [] : (hashes ?? []) };
  });
  if (locks.length > 0) writeFileSync(file, locksText(locks));
  else rmSync(file, { force: true });
}

/**
 * Runs `work` while the lock file of a folder has only the checksums that the project has committed. Terraform applies a saved plan only
 * with the lock file of that plan, and `init` adds more checksums after a download than from its plugin cache.
 */
export async function withCommittedChecksums<T>(directory: string, work: () => Promise<T>): Promise<T> {
  const file = join(directory, lockFileName);
  if (!existsSync(file)) return work();
  const before = readFileSync(file);
  const committed = isOff() ? [] : committedLocks(directory);
  writeFileSync(file, locksText(readLocks(file).map((lock) => ({ ...lock, hashes: hashesIn(committed, lock) }))));
  try {
    return await work();
  } finally {
    writeFileSync(file, before);
  }
}

/** The checksums of the project that contains a folder, or else of the project of the current folder. */
function committedLocks(directory: string): readonly ProviderLock[] {
  return readLocks(join(findProjectRoot(resolve(directory)) ?? inProject(), checksumsFile));
}

function hashesIn(locks: readonly ProviderLock[], { address, version }: Provider): readonly string[] {
  return locks.find((lock) => lock.address === address && lock.version === version)?.hashes ?? [];
}

/** Providers that the JSON files of a folder require in one exact version. */
function requiredIn(directory: string, registry: string): readonly Provider[] {
  const required = readdirSync(directory)
    .filter((name) => name.endsWith('.tf.json'))
    .flatMap((name) => {
      const { terraform } = JSON.parse(readFileSync(join(directory, name), 'utf8'));
      return Object.entries<{ source?: string; version?: string }>(terraform?.required_providers ?? {});
    })
    .filter(([, { version = '' }]) => /^\d+\.\d+\.\d+$/.test(version))
    .map(([name, { source = name, version = '' }]) => {
      const given = source.toLowerCase().split('/');
      return [[...[registry, 'hashicorp'].slice(0, 3 - given.length), ...given].join('/'), version] as const;
    });
  return [...new Map(required)].map(([address, version]) => ({ address, version }));
}

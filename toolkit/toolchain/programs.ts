import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { compareVersions } from '../../config/compare-versions';
import { UserError } from '../../constructs/user-error';
import type { Io, Status } from '../io';
import { cacheFolder, intoCache } from './cache';
import { installFromConda } from './conda';
import { download } from './download';
import type { Release } from './releases';
import { findSystemTool } from './system-tool';

/** Fills a folder, so that it has the program in `bin`. */
type Source = (release: Release, folder: string, status: Status) => Promise<void>;

/** In the order in which they are tried. */
const sources: Readonly<Record<string, Source>> = {
  'conda-forge': ({ name, condaVersion }, folder, status) => installFromConda(name, condaVersion, folder, status),
  HashiCorp: download,
};

/**
 * Returns the path of a program: from PATH, else from the cache. A program that both lack is fetched into the cache.
 *
 * @throws UserError with the commands that install it, if no source works.
 */
export async function provideProgram(io: Io, release: Release): Promise<string> {
  const { name, oldest } = release;
  const found = await findSystemTool({ name, without: 'it is fetched' });
  if ('command' in found && compareVersions(found.version, oldest) >= 0) return found.command[0];
  if (!existsSync(cachedPath(release))) {
    io.info(`${name} ${oldest} or newer is not on PATH. Fetching it into ${cacheFolder}`);
    await io.withStatus((status) => fetchProgram(release, status));
  }
  return cachedPath(release);
}

/** Path of a program after it was fetched. */
export function cachedPath(release: Release): string {
  return join(cacheFolder, folderOf(release), 'bin', release.name);
}

function folderOf({ name, version }: Release): string {
  return `fetched-${name}-${version}`;
}

async function fetchProgram(release: Release, status: Status): Promise<void> {
  const reasons: string[] = [];
  for (const [source, fill] of Object.entries(sources)) {
    try {
      return await intoCache(folderOf(release), (folder) => fill(release, folder, status));
    } catch (error) {
      reasons.push(`  From ${source}: ${(error as Error).message}`);
    }
  }
  const { name, condaVersion } = release;
  throw new UserError(
    [
      `Cannot fetch ${name}.`,
      ...reasons,
      `Install it with one of these commands, or from https://developer.hashicorp.com/${name}/install:`,
      `  brew install hashicorp/tap/${name}`,
      `  micromamba install --channel conda-forge ${name}=${condaVersion}`,
    ].join('\n'),
  );
}

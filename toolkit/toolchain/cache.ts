import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { setting } from '../machine';

/** Outside every clone, so that the next one need not build or download again. */
export const cacheFolder = join(setting('XDG_CACHE_HOME') ?? join(homedir(), '.cache'), 'strongroom');

/** Makes `<cache>/<name>` by filling a folder beside it: an interrupted `fill` leaves nothing that looks complete. */
export async function intoCache(name: string, fill: (folder: string) => Promise<void>): Promise<void> {
  const unfinished = join(cacheFolder, `.${name}.${randomUUID()}`);
  const folder = join(cacheFolder, name);
  const isOutdated = existsSync(folder);
  const remove = () => rmSync(unfinished, { recursive: true, force: true });
  process.once('exit', remove);
  mkdirSync(unfinished, { recursive: true });
  try {
    await fill(unfinished);
    if (isOutdated) rmSync(folder, { recursive: true, force: true });
    // Otherwise, another process was faster, and may be using it.
    if (!existsSync(folder)) renameSync(unfinished, folder);
  } finally {
    process.off('exit', remove);
    remove();
  }
}

import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { UserError } from '../constructs/user-error';
import type { Io } from '../toolkit/io';
import { cacheFolder } from '../toolkit/toolchain/cache';
import { deleteRemains, ownNamespaces } from './namespaces';

/** Stops the regions of this user, and deletes their cgroups and files. Those of a region that was killed are deleted too. */
export async function down(io: Io): Promise<void> {
  // The processes outside are not visible here, so that this region would look like one that has ended.
  if (process.env['STRONGROOM_CGROUP']) throw new UserError('This shell is in a region. To delete it, exit the shell.');
  const regions = existsSync(cacheFolder)
    ? readdirSync(cacheFolder).filter((name) => /^strongroom-\d+$/.test(name))
    : [];
  if (regions.length === 0) {
    const hint = process.getuid?.() === 0 ? '' : ' If you ran up with sudo, run down with sudo too.';
    io.info(`No region is running.${hint}`);
  }
  const stuck: string[] = [];
  for (const region of regions) {
    const running = processesOf(region);
    io.info(running.length > 0 ? `Stopping the region ${region}` : `Deleting the remains of the region ${region}`);
    for (const id of running) kill(id);
    if (await deleteRemains(region)) io.info(`The region ${region} is deleted.`);
    else stuck.push(region);
  }
  if (stuck.length > 0) {
    throw new UserError(
      `The cgroups or files of ${stuck.join(', ')} cannot be deleted, in /sys/fs/cgroup and ${cacheFolder}. Run this command again as root.`,
    );
  }
}

/**
 * Finds the `unshare` that holds the namespaces of a region. When it ends, the kernel stops every process in them.
 *
 * The process ID in the name of a region is not used, because another program can have it by now.
 */
function processesOf(region: string): readonly number[] {
  if (!existsSync('/proc/self/ns/pid')) return [];
  const start = ['unshare', ...ownNamespaces, ''].join('\0');
  const here = readlinkSync('/proc/self/ns/pid');
  const holdsRegion = (id: string) => {
    try {
      return (
        readFileSync(`/proc/${id}/cmdline`, 'utf8').startsWith(start) &&
        readFileSync(`/proc/${id}/environ`, 'utf8').split('\0').includes(`STRONGROOM_CGROUP=${region}`) &&
        readlinkSync(`/proc/${id}/ns/pid`) === here
      );
    } catch {
      // It has ended, or it belongs to another user.
      return false;
    }
  };
  return readdirSync('/proc').flatMap((id) => (/^\d+$/.test(id) && holdsRegion(id) ? Number(id) : []));
}

function kill(id: number): void {
  try {
    process.kill(id, 'SIGKILL');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

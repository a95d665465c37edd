import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolder } from '../toolkit/toolchain/cache';
import { createCgroup } from './cgroups';

/** Name of the cgroups of the region, which its nodes are in. */
export const cgroup = process.env['STRONGROOM_CGROUP'] ?? `strongroom-${process.pid}`;

/** Folder of the region, which ends with it. */
export const regionFolder = join(cacheFolder, cgroup);

/** Arguments of `unshare` for a machine inside this one. */
export const ownNamespaces = ['--mount', '--pid', '--net', '--ipc', '--uts', '--fork', '--kill-child', '--mount-proc'];

/**
 * Runs a program in namespaces of its own. Network, mounts and processes of the machine stay as they are, and nothing that the program
 * starts can outlive it: the kernel kills a process namespace with its first process, and removes its networks and mounts.
 *
 * Only cgroups and files remain. A shell of its own session deletes them, even if this process is killed.
 *
 * @returns the exit code.
 */
export async function runInNamespaces(command: readonly string[], env: NodeJS.ProcessEnv): Promise<number> {
  mkdirSync(regionFolder, { recursive: true, mode: 0o700 });
  // Here, because only the machine's own process namespace shows all processes of a cgroup.
  createCgroup(cgroup);
  const program = spawn(
    'setpriv',
    ['--pdeathsig', 'KILL', 'unshare', ...ownNamespaces, 'dumb-init', '--single-child', '--', ...command],
    {
      env: { ...env, STRONGROOM_CGROUP: cgroup },
      stdio: 'inherit',
    },
  );
  const afterProgram = `trap '' INT TERM HUP\ntail --pid="$3" -s 0.1 -f /dev/null\n${sweep}`;
  const sweeper = spawn('sh', ['-c', afterProgram, 'sweeper', regionFolder, cgroup, String(program.pid)], {
    stdio: 'ignore',
    detached: true,
  });
  const [[code, signal]] = await Promise.all([once(program, 'exit'), once(sweeper, 'exit')]);
  return code ?? (signal === 'SIGTERM' ? 143 : 137);
}

/** Deletes the cgroups and the folder of a region. Waits up to ten seconds for its processes to end. @returns whether all is deleted. */
export async function deleteRemains(region: string): Promise<boolean> {
  const sweeper = spawn('sh', ['-c', sweep, 'sweeper', join(cacheFolder, region), region], { stdio: 'ignore' });
  const [code] = await once(sweeper, 'exit');
  return code === 0;
}

/** While a cgroup is left, an empty folder stays, by which `strongroom down` finds it. */
const sweep = `for try in $(seq 100); do
  left=
  for group in /sys/fs/cgroup/"$2" /sys/fs/cgroup/*/"$2"; do
    [ -d "$group" ] || continue
    find "$group" -depth -type d -exec rmdir {} + 2>/dev/null || left=yes
  done
  [ "$left" ] || break
  sleep 0.1
done
rm -rf "$1" || { sleep 1; rm -rf "$1"; } || exit 1
[ -z "$left" ] || { mkdir "$1"; exit 1; }`;

import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Controllers that the kubelet uses. On cgroup v2, it refuses a cgroup that lacks one of those that the machine has. */
const controllers = ['cpu', 'cpuset', 'hugetlb', 'memory', 'pids'];

/**
 * Creates a cgroup in which kubelets and containers can run.
 *
 * @param path Below each hierarchy of cgroup v1, or below the only one of cgroup v2.
 * @param root Where the machine has its cgroups.
 * @see https://docs.kernel.org/admin-guide/cgroup-v2.html
 */
export function createCgroup(path: string, root = '/sys/fs/cgroup'): void {
  const parts = path.split('/').map((_, index, all) => all.slice(0, index + 1).join('/'));
  if (isUnified(root)) {
    for (const part of parts) {
      enableControllers(join(root, part, '..'));
      mkdirSync(join(root, part), { recursive: true });
    }
    return;
  }
  for (const hierarchy of hierarchies(root)) {
    for (const part of parts) {
      mkdirSync(join(hierarchy, part), { recursive: true });
      // A new cpuset has no processors, and nothing can run in it.
      for (const file of ['cpuset.cpus', 'cpuset.mems']) {
        if (existsSync(join(hierarchy, file))) writeFileSync(join(hierarchy, part, file), read(hierarchy, file));
      }
    }
  }
}

/** Whether this process can create cgroups with the controllers that a kubelet needs. */
export function canCreateCgroups(root = '/sys/fs/cgroup'): boolean {
  const available = isUnified(root) ? read(root, 'cgroup.controllers').split(' ') : readdirSync(root);
  if (!['cpu', 'cpuset', 'memory', 'pids'].every((name) => available.includes(name))) return false;
  try {
    for (const hierarchy of hierarchies(root)) {
      const trial = join(hierarchy, `strongroom-trial-${process.pid}`);
      mkdirSync(trial);
      rmdirSync(trial);
    }
    return true;
  } catch {
    return false;
  }
}

/** Whether the machine has cgroup v2, with one hierarchy for all controllers. */
function isUnified(root: string): boolean {
  return existsSync(join(root, 'cgroup.controllers'));
}

function hierarchies(root: string): readonly string[] {
  if (isUnified(root)) return [root];
  return readdirSync(root).flatMap((name) => (name === 'unified' ? [] : join(root, name)));
}

/** Lets the cgroups below `group` have the controllers that `group` has. */
function enableControllers(group: string): void {
  const available = read(group, 'cgroup.controllers').split(' ');
  const enable = () =>
    writeFileSync(
      join(group, 'cgroup.subtree_control'),
      controllers.flatMap((name) => (available.includes(name) ? `+${name}` : [])).join(' '),
    );
  try {
    enable();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EBUSY') throw error;
    // The root cgroup of a container has processes. The kernel then enables no controllers below, so they move out of it.
    const processes = join(group, 'init');
    mkdirSync(processes, { recursive: true });
    for (const id of read(group, 'cgroup.procs').split('\n')) move(id, processes);
    enable();
  }
}

function move(process: string, group: string): void {
  try {
    writeFileSync(join(group, 'cgroup.procs'), process);
  } catch (error) {
    // It has ended.
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

function read(folder: string, file: string): string {
  return readFileSync(join(folder, file), 'utf8').trim();
}

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolder } from '../../toolkit/toolchain/cache';
import { output } from '../../toolkit/toolchain/tool';

/** Mounts, network links, firewall rules, and files of container runtimes of the machine. */
export async function machine(): Promise<string> {
  return [
    await output('findmnt', '--noheadings', '--output', 'TARGET', '--list'),
    await output('ip', '-brief', 'link'),
    await output('iptables-save'),
    ...['/run/netns', '/var/lib/kubelet', '/var/lib/cni', '/var/log/containers', '/var/log/pods'].map(
      (folder) => existsSync(folder) && readdirSync(folder),
    ),
  ].join();
}

/** Processes, cgroups and files of a region. A namespace exists as long as one of its processes. @param name Of its cgroup. */
export function remains(name: string): readonly string[] {
  const root = '/sys/fs/cgroup';
  const cgroups = ['', ...readdirSync(root)].map((hierarchy) => join(root, hierarchy, name));
  const processes = readdirSync('/proc').filter((id) => {
    try {
      return /^\d+$/.test(id) && readFileSync(`/proc/${id}/environ`, 'utf8').includes(`STRONGROOM_CGROUP=${name}\0`);
    } catch {
      // It has ended.
      return false;
    }
  });
  return [...[join(cacheFolder, name), ...cgroups].filter(existsSync), ...processes.map((id) => `process ${id}`)];
}

/** @param before Result of {@link machine}. @throws Error with what a region has left behind. */
export async function leftNothing(before: string, name: string): Promise<undefined> {
  const left = remains(name);
  if (left.length > 0) throw new Error(left.join(', '));
  const after = await machine();
  if (after !== before) throw new Error(`before:\n${before}\nafter:\n${after}`);
}

import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Child } from '../toolkit/clients/process';
import { cacheFolder, intoCache } from '../toolkit/toolchain/cache';
import { finish } from '../toolkit/toolchain/tool';
import { regionFolder } from './namespaces';

const prefix = 'machine-image-';

/**
 * Makes the machine image of the nodes: the data folder of a containerd that has imported all container images. It is kept for the next
 * region, and replaces the one before.
 *
 * @param archives Files of container images, whose names change with their contents.
 * @returns the folder of this region's own copy, because a region with other images deletes the cached one.
 */
export async function machineImage(archives: readonly string[]): Promise<string> {
  const copy = join(regionFolder, 'containerd');
  await copyMachineImage(await cachedImage(archives), copy);
  return copy;
}

async function cachedImage(archives: readonly string[]): Promise<string> {
  const hash = createHash('sha256')
    .update(archives.map((file) => basename(file)).join())
    .digest('hex');
  const name = `${prefix}${hash.slice(0, 12)}`;
  const image = join(cacheFolder, name);
  if (existsSync(image)) return image;
  await intoCache(name, async (folder) => {
    const socket = '/run/machine-image.sock';
    const configuration = containerdConfiguration({ data: folder, state: '/run/machine-image', socket });
    const containerd = startContainerd(['containerd'], 'machine-image', configuration, socket);
    await containerd.untilReady(async () => existsSync(socket));
    for (const archive of archives) {
      await finish(['ctr', '--address', socket, '--namespace', 'k8s.io', 'images', 'import', archive], () => {});
    }
    await containerd.stop();
  });
  for (const old of readdirSync(cacheFolder)) {
    if (old.startsWith(prefix) && old !== name) rmSync(join(cacheFolder, old), { recursive: true });
  }
  return image;
}

/** Copies the image. Files of images never change, so the copy has links to them, and files of its own for its databases. */
export async function copyMachineImage(image: string, to: string): Promise<void> {
  await finish(['cp', '--archive', '--link', image, to], () => {});
  for (const database of ['metadata.v1.bolt/meta.db', 'snapshotter.v1.overlayfs/metadata.db']) {
    const file = join(to, `io.containerd.${database}`);
    rmSync(file);
    copyFileSync(join(image, `io.containerd.${database}`), file);
  }
}

export interface ContainerdFolders {
  readonly data: string;
  readonly state: string;
  readonly socket: string;
}

/** @param rest More sections. @returns TOML */
export function containerdConfiguration({ data, state, socket }: ContainerdFolders, rest = ''): string {
  const unused = ['btrfs', 'zfs', 'aufs', 'devmapper'].map((one) => `"io.containerd.snapshotter.v1.${one}"`);
  return `version = 2
root = "${data}"
state = "${state}"
disabled_plugins = [${unused.join(', ')}]
[grpc]
  address = "${socket}"
${rest}`;
}

/** @param command That runs containerd. @param name Of its files. */
export function startContainerd(
  command: readonly [string, ...string[]],
  name: string,
  configuration: string,
  socket: string,
): Child {
  const file = join(regionFolder, `${name}.toml`);
  writeFileSync(file, configuration);
  rmSync(socket, { force: true });
  return new Child({
    name: `containerd of ${name}`,
    command: [...command, '--config', file],
    env: process.env,
    logFile: join(regionFolder, 'logs', `${name}.containerd.log`),
  });
}

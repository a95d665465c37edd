import { createHash } from 'node:crypto';
import { createReadStream, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { finish } from '../../toolkit/toolchain/tool';
import type { Recipe } from './images';

const architectures: Partial<Record<NodeJS.Architecture, string>> = { x64: 'amd64' };

/**
 * Writes an archive as `docker save` does, with one layer. The same contents give the same archive.
 *
 * @param root Contents of the image. They belong to root, except the folders of the recipe.
 * @param work Folder for the archive and its parts.
 * @returns path of the archive
 */
export async function writeArchive(
  { name, aliases = [], folders = [], config }: Recipe,
  root: string,
  work: string,
): Promise<string> {
  // Everybody may read the files, whatever the umask of this process.
  const reproducible = ['--mtime=@0', '--mode=go+rX'];
  const tar = (operation: string, file: string, from: string, ...args: readonly string[]) =>
    finish(['tar', operation, '--file', join(work, file), '--directory', from, ...reproducible, ...args], () => {});
  const owner = (user = '0:0') => ['--numeric-owner', `--owner=${user.split(':')[0]}`, `--group=${user.split(':')[1]}`];

  await tar('--create', 'layer.tar', root, '--sort=name', ...owner(), '.');
  if (folders.length) {
    for (const folder of folders) mkdirSync(join(root, folder), { recursive: true });
    const paths = folders.map((folder) => `.${folder}`);
    await tar('--append', 'layer.tar', root, '--no-recursion', ...owner(config.User), ...paths);
  }
  const digest = createHash('sha256');
  await pipeline(createReadStream(join(work, 'layer.tar')), digest);

  const path = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
  const image = JSON.stringify({
    architecture: architectures[process.arch] ?? process.arch,
    os: 'linux',
    config: { ...config, Env: [path] },
    rootfs: { type: 'layers', diff_ids: [`sha256:${digest.digest('hex')}`] },
  });
  const imageFile = `${createHash('sha256').update(image).digest('hex')}.json`;
  const manifest = [{ Config: imageFile, RepoTags: [name, ...aliases], Layers: ['layer.tar'] }];
  writeFileSync(join(work, imageFile), image);
  writeFileSync(join(work, 'manifest.json'), JSON.stringify(manifest));
  await tar('--create', 'image.tar', work, ...owner(), 'manifest.json', imageFile, 'layer.tar');
  return join(work, 'image.tar');
}

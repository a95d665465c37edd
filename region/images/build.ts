import { createHash } from 'node:crypto';
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { UserError } from '../../constructs/user-error';
import { output, type Progress } from '../../toolkit/toolchain/tool';
import { installPackages, resolvePackages } from '../debian-packages';
import { writeArchive } from './archive';
import type { Recipe } from './images';

/** An archive that `ctr images import` and `docker load` accept. */
export interface BuiltImage {
  readonly name: string;
  /** Path of the archive. */
  readonly file: string;
  /** Program and version, for example `vault 1.21.1`. The tag may promise another version. */
  readonly contents: string;
  readonly builtFrom: string;
}

/**
 * Builds the archive of an image, unless `folder` has one from the same inputs. Older archives of the image are deleted.
 *
 * @throws UserError if this machine cannot build it.
 */
export async function buildImage(recipe: Recipe, folder: string, progress: Progress): Promise<BuiltImage> {
  const { name, program, packages = [], scripts = {} } = recipe;
  const tool = await program?.find(progress);
  if (tool && 'sentence' in tool) throw new UserError(tool.sentence);
  const binary = tool && (await pathOf(tool.command[0]));
  const installed = packages.length ? await resolvePackages(packages) : new Map<string, string>();
  const authorities = readFileSync('/etc/ssl/certs/ca-certificates.crt', 'utf8');

  const inputs = JSON.stringify([recipe, binary && statSync(binary).mtimeMs, [...installed], authorities]);
  const prefix = `${name.replace(/[/:]/g, '_')}.`;
  const file = join(folder, `${prefix}${createHash('sha256').update(inputs).digest('hex').slice(0, 12)}.tar`);
  const built = {
    name,
    file,
    contents: tool ? `${tool.name} ${tool.version}` : `${packages[0]} ${installed.get(packages[0]!)}`,
    builtFrom: tool ? (tool.from === 'PATH' ? 'PATH' : 'Go modules') : 'Debian packages',
  };
  if (existsSync(file)) return built;

  const work = join(folder, `.${prefix}${process.pid}`);
  const root = join(work, 'root');
  try {
    mkdirSync(root, { recursive: true });
    if (packages.length) await installPackages(packages, root, progress);
    const write = (path: string, text: string, mode = 0o644) => {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text, { mode });
    };
    write('/etc/passwd', users.map(([user, uid, gid]) => `${user}:x:${uid}:${gid}::/:/bin/sh\n`).join(''));
    write('/etc/group', users.map(([user, , gid]) => `${user}:x:${gid}:\n`).join(''));
    write('/etc/ssl/certs/ca-certificates.crt', authorities);
    for (const [path, text] of Object.entries(scripts)) write(path, text, 0o755);
    mkdirSync(join(root, 'tmp'), { recursive: true });
    chmodSync(join(root, 'tmp'), 0o1777);
    if (program && binary) {
      write(program.path, '');
      copyFileSync(binary, join(root, program.path));
      chmodSync(join(root, program.path), 0o755);
    }
    await linkApplets(join(root, 'bin'));
    const archive = await writeArchive(recipe, root, work);
    for (const old of readdirSync(folder).filter((entry) => entry.startsWith(prefix))) rmSync(join(folder, old));
    renameSync(archive, file);
    return built;
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

const users = [
  ['root', 0, 0],
  ['vault', 100, 1000],
  ['nonroot', 65532, 65532],
] as const;

/** Makes the commands of BusyBox available by name, except those that another package has. */
async function linkApplets(folder: string): Promise<void> {
  const applets = await output(join(folder, 'busybox'), '--list');
  for (const applet of applets?.split('\n') ?? []) {
    if (!existsSync(join(folder, applet))) symlinkSync('busybox', join(folder, applet));
  }
}

async function pathOf(program: string): Promise<string> {
  return program.includes('/') ? program : (await output('which', program))!;
}

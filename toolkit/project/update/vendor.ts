import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync, gzipSync } from 'node:zlib';
import { extract, pack } from 'tar-stream';
import { UserError } from '../../../constructs/user-error';
import type { Caller } from '../../context';
import type { Manifest } from './manifest';

/** A version of Strongroom as a project keeps it. */
export interface Vendored {
  /** `vendor/strongroom-<version>-<checksum>.tgz`. The same files have the same name, whatever they were packed from. */
  readonly path: string;
  readonly tarball: Buffer;
  /** Its package.json. */
  readonly manifest: Manifest;
}

/** Matches the dependency of a project on such a file, and captures its path. */
export const vendoredDependency = /^file:(?:\.\/)?(vendor\/strongroom-[\w.+-]+\.tgz)$/;

type Contents = Map<string, Buffer>;
const command = 'cli/bin.js';
const compiledCommand = 'dist/cli/strongroom.js';

/**
 * Packs Strongroom.
 *
 * @param source A tarball, the folder of a clone or of an installed package, or a Git URL.
 * @throws UserError if the source is something else, or cannot be built.
 */
export async function vendored(caller: Caller, source: string): Promise<Vendored> {
  const contents = await contentsOf(caller, source);
  // The scripts belong to the clone. npm would warn of `prepare` at each installation.
  const { scripts: _, ...manifest } = manifestIn(contents.get('package.json'), source);
  if (!contents.has(compiledCommand))
    throw new UserError(`${shown(source)} has no command strongroom. Use version 0.2.0 or later, packed by npm pack.`);
  contents.set('package.json', Buffer.from(`${JSON.stringify(manifest, null, 2)}\n`));
  const archive = pack();
  for (const path of [...contents.keys()].sort()) {
    const header = { name: `package/${path}`, mode: path === command ? 0o755 : 0o644, mtime: new Date(0) };
    archive.entry(header, contents.get(path)!);
  }
  archive.finalize();
  const tar = await buffer(archive as AsyncIterable<Buffer>);
  const checksum = createHash('sha256').update(tar).digest('hex').slice(0, 8);
  return { path: `vendor/strongroom-${manifest.version}-${checksum}.tgz`, tarball: gzipSync(tar), manifest };
}

async function contentsOf(caller: Caller, source: string): Promise<Contents> {
  const found = statSync(source, { throwIfNoEntry: false });
  if (!found) return packedByNpm(caller, gitUrl(source));
  if (!found.isDirectory()) return inTarball(source);
  // npm runs the scripts of a folder, so it must be Strongroom's.
  const file = join(source, 'package.json');
  manifestIn(existsSync(file) ? readFileSync(file) : undefined, source);
  const isInstalled = existsSync(join(source, compiledCommand)) && !existsSync(join(source, 'index.ts'));
  if (isInstalled) return new Map(filesBelow(source).map((path) => [path, readFileSync(join(source, path))]));
  if (!existsSync(join(source, 'node_modules')))
    throw new UserError(`${source} cannot be built without its packages. Run npm ci there first.`);
  return packedByNpm(caller, resolve(source));
}

/** npm would look up anything else in a registry, where the name strongroom is not ours. */
function gitUrl(source: string): string {
  if (/^(git\+\w+:\/\/|git:\/\/|github:|gitlab:|bitbucket:)/.test(source)) return source;
  if (/^(https|ssh|file):\/\//.test(source)) return `git+${source}`;
  if (/^\w+@[\w.-]+:/.test(source)) return `git+ssh://${source}`;
  throw new UserError(
    `There is no file or folder '${shown(source)}'. Give a tarball, a folder, or a Git URL such as git+https://git.example.org/strongroom.git#main.`,
  );
}

/** A URL can contain a token. */
function shown(source: string): string {
  return source.replace(/\/\/[^/]*@/, '//');
}

function manifestIn(content: Buffer | undefined, source: string): Manifest {
  try {
    const manifest = JSON.parse(String(content));
    if (manifest.name === 'strongroom' && /^\d[\w.+-]*$/.test(manifest.version)) return manifest;
  } catch {
    // It has no package.json that can be read.
  }
  throw new UserError(`${shown(source)} is not Strongroom. Give its tarball, a clone of it, or its Git URL.`);
}

function filesBelow(root: string, folder = ''): readonly string[] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !['node_modules', '__pycache__', '.DS_Store'].includes(name))
    .flatMap((entry) => (entry.isDirectory() ? filesBelow(root, `${folder}${entry.name}/`) : folder + entry.name));
}

async function packedByNpm({ identity, io }: Caller, source: string): Promise<Contents> {
  io.info('Building Strongroom. That takes a minute or two.');
  const folder = mkdtempSync(join(tmpdir(), 'strongroom-pack-'));
  try {
    const options = ['--ignore-scripts=false', '--loglevel=error', '--pack-destination', folder];
    const { status, error } = spawnSync('npm', ['pack', ...options, source], {
      env: identity.variables,
      stdio: ['inherit', 'ignore', 'inherit'],
    });
    if (error) throw new UserError(`npm cannot be started (${error.message}). Install it, and add it to PATH.`);
    if (status !== 0) throw new UserError(`npm could not pack ${shown(source)}. Nothing was changed.`);
    return await inTarball(join(folder, readdirSync(folder)[0]!));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function inTarball(file: string): Promise<Contents> {
  const contents: Contents = new Map();
  const packed = readFileSync(file);
  try {
    const entries = extract();
    entries.end(gunzipSync(packed));
    for await (const entry of entries) {
      const content = await buffer(entry as AsyncIterable<Buffer>);
      if (entry.header.type === 'file') contents.set(entry.header.name.replace(/^[^/]*\//, ''), content);
    }
    return contents;
  } catch (error) {
    throw new UserError(`${file} is not a complete tarball (${(error as Error).message}). Use one from npm pack.`);
  }
}

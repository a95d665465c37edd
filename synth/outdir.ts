import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { UserError } from '../constructs/user-error';
import { inProject } from './load-project';
import { lockFileName } from './lock-file';
import { writeLockFile } from './provider-checksums';
import { terraformProgram } from './terraform-program';

/** Contents by relative path. */
type Files = ReadonlyMap<string, Buffer>;

/** The variable CDKTF_OUTDIR, else `cdktf.out` in the root of the project. */
export function defaultOutdir(root: string = inProject()): string {
  return process.env['CDKTF_OUTDIR'] || relative('.', join(root, 'cdktf.out'));
}

export function readFiles(folder: string): Files {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const files = paths.filter((path) => statSync(join(folder, path)).isFile());
  return new Map(files.map((path) => [path, readFileSync(join(folder, path))]));
}

/**
 * Writes what CDKTF has synthesized, and the lock file of each stack. Terraform's other files stay.
 *
 * @param complete Whether the files are those of all environments. Only then is the manifest replaced, and are other stacks removed.
 * @throws UserError that says what to do if nothing can be written there.
 */
export function writeOutput(outdir: string, files: Files, complete: boolean): void {
  const stacks = join(outdir, 'stacks');
  try {
    mkdirSync(stacks, { recursive: true });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new UserError(`Cannot write to '${outdir}' (${code}). Set CDKTF_OUTDIR to a folder of yours, or unset it.`);
  }
  const written = new Set([...files.keys()].map((path) => path.split(sep)[1]));
  for (const name of readdirSync(stacks)) {
    if (written.has(name)) rmSync(join(stacks, name, 'assets'), { recursive: true, force: true });
    else if (complete) removeStack(join(stacks, name));
  }
  for (const [path, content] of files) {
    if (path === 'manifest.json' && !complete) continue;
    mkdirSync(dirname(join(outdir, path)), { recursive: true });
    writeFileSync(join(outdir, path), content);
  }
  const { registry } = terraformProgram();
  for (const name of written) if (name) writeLockFile(join(stacks, name), registry);
}

/** Removes the files of a stack that no longer exists. Otherwise, scanners would check them too. */
function removeStack(folder: string): void {
  for (const file of ['cdk.tf.json', 'assets', lockFileName])
    rmSync(join(folder, file), { recursive: true, force: true });
  if (existsSync(folder) && readdirSync(folder).length === 0) rmdirSync(folder);
}

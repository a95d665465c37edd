import { mkdirSync, readdirSync, readFileSync, rmdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { UserError } from '../../../constructs/user-error';
import type { FileKind } from './file-kind';

/** A generated file that is not as it should be. */
export interface StaleFile {
  /** Relative to the root of the project. */
  readonly path: string;
  /** Undefined if the file is missing. */
  readonly before: string | undefined;
  /** Undefined if the file is no longer needed. */
  readonly now: string | undefined;
  /** Present if a file of the user is in the way: a sentence with the way out. */
  readonly conflict?: string;
}

/** Compares files with what is below `root`. It also finds marked files of these kinds that are no longer needed. */
export function staleFiles(
  root: string,
  files: ReadonlyMap<string, string>,
  kinds: readonly FileKind[],
): readonly StaleFile[] {
  return kinds.flatMap((kind) => {
    const wanted = [...files.keys()].filter((path) => kind.places.some((place) => `${path}/`.startsWith(`${place}/`)));
    const existing = kind.places.flatMap((place) => filesAt(root, place));
    return [...new Set([...wanted, ...existing])].sort().flatMap((path): readonly StaleFile[] => {
      const file = { path, before: textAt(root, path), now: files.get(path) };
      if (file.before === file.now) return [];
      if (file.before === undefined || kind.isMarked(file.before)) return [file];
      if (file.now === undefined) return [];
      if (kind.isReleased?.(path, file.before)) return [file];
      const wayOut = kind.wayOut ?? 'Rename or delete it.';
      return [
        { ...file, conflict: `${path}: Strongroom generates a file of this name, but this one is yours. ${wayOut}` },
      ];
    });
  });
}

/**
 * Writes and deletes stale files below `root`.
 *
 * @throws UserError if a file of the user is in the way. Nothing is written then.
 */
export function writeFiles(root: string, stale: readonly StaleFile[]): void {
  const conflicts = stale.flatMap(({ conflict }) => conflict ?? []);
  if (conflicts.length > 0) throw new UserError([...conflicts, 'No generated file was written.'].join('\n'));
  for (const { path, now } of stale) {
    if (now === undefined) remove(root, path);
    else {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), now);
    }
  }
}

/** Returns the text of a file, if it exists. Git for Windows changes the ends of lines, which is not a difference. */
export function textAt(root: string, path: string): string | undefined {
  const file = join(root, path);
  return statSync(file, { throwIfNoEntry: false }) && readFileSync(file, 'utf8').replaceAll('\r\n', '\n');
}

/** Returns the file at a path, or the files below it. Links in a folder are not followed. */
export function filesAt(root: string, path: string): readonly string[] {
  const found = statSync(join(root, path), { throwIfNoEntry: false });
  if (!found?.isDirectory()) return found ? [path] : [];
  return readdirSync(join(root, path), { withFileTypes: true })
    .filter((entry) => entry.isFile() || entry.isDirectory())
    .flatMap(({ name }) => filesAt(root, `${path}/${name}`));
}

/** Also removes the folders that become empty. */
function remove(root: string, path: string): void {
  rmSync(join(root, path));
  for (let folder = dirname(path); folder !== '.'; folder = dirname(folder)) {
    if (readdirSync(join(root, folder)).length === 0) rmdirSync(join(root, folder));
  }
}

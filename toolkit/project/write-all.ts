import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { UserError } from '../../constructs/user-error';

/** Contents by their paths, relative to a folder. */
export type Files = ReadonlyMap<string, string | Buffer>;

/** Remembers files below `root`. The result restores them, and deletes those that did not exist. */
export function backUp(root: string, paths: Iterable<string>): () => void {
  const contentOf = (file: string) => (existsSync(file) ? readFileSync(file) : undefined);
  const before = [...paths].map((path) => [join(root, path), contentOf(join(root, path))] as const);
  return () => {
    for (const [file, content] of before) {
      const now = contentOf(file);
      if (content === undefined && now !== undefined) rmSync(file);
      if (content !== undefined && !now?.equals(content)) writeFileSync(file, content);
    }
  };
}

/**
 * Writes all files or none. The result undoes it.
 *
 * @throws UserError if a file cannot be written.
 */
export function writeAll(root: string, files: Files): () => void {
  const undos: (() => void)[] = [];
  const undo = () => {
    for (const one of undos.toReversed()) one();
  };
  for (const [path, content] of files) {
    try {
      const created = mkdirSync(dirname(join(root, path)), { recursive: true });
      undos.push(created ? () => rmSync(created, { recursive: true }) : backUp(root, [path]));
      writeFileSync(join(root, path), content);
    } catch (error) {
      undo();
      throw new UserError(`${path} cannot be written (${(error as NodeJS.ErrnoException).code}). Nothing was changed.`);
    }
  }
  return undo;
}

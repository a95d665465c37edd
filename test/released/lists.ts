import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Path of a list, such as `5693f84/api.txt`. */
export const listPath = (name: string): string => join(__dirname, 'lists', name);

export const readList = (name: string): string => readFileSync(listPath(name), 'utf8');

/** Returns the commits that have a list, such as `api.txt`. */
export function commitsWith(list: string): readonly string[] {
  const commits = readdirSync(listPath('')).filter((commit) => existsSync(listPath(`${commit}/${list}`)));
  if (commits.length === 0) throw new Error(`No commit in ${listPath('')} has ${list}.`);
  return commits;
}

/** Returns the texts of the project that a release wrote, by their paths in the project. */
export function releasedProject(commit: string): ReadonlyMap<string, string> {
  const paths = readdirSync(listPath(`${commit}/project`), { recursive: true, encoding: 'utf8' });
  const files = paths.filter((path) => path.endsWith('.txt'));
  return new Map(files.map((path) => [path.replace(/\.txt$/, ''), readList(`${commit}/project/${path}`)]));
}

export function writeList(name: string, content: string | Buffer): void {
  mkdirSync(dirname(listPath(name)), { recursive: true });
  writeFileSync(listPath(name), content);
  console.log(`Written: ${name}`);
}

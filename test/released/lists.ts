import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Path of a list, such as `5693f84/api.txt`. */
export const listPath = (name: string): string => join(__dirname, 'lists', name);

export const readList = (name: string): string => readFileSync(listPath(name), 'utf8');

export function writeList(name: string, content: string | Buffer): void {
  mkdirSync(dirname(listPath(name)), { recursive: true });
  writeFileSync(listPath(name), content);
  console.log(`Written: ${name}`);
}

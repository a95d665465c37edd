import { readdirSync } from 'node:fs';
import { join } from 'node:path';

/** Returns the files below `constructs/` that the package exports, relative to `root`. */
export function publicConstructFiles(root: string): readonly string[] {
  return readdirSync(join(root, 'constructs'), { recursive: true, encoding: 'utf8' })
    .map((file) => `constructs/${file}`)
    .filter((file) => file.endsWith('.ts') && !file.includes('/internal/'))
    .sort();
}

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BuildOptions } from 'esbuild';
import { libraryRoot, runsFromSource } from './library';

const page = { minify: true, jsx: 'automatic', jsxImportSource: 'preact' } as const;

/** Programs that run outside this process: in a pod, or in a browser. */
export const bundles = {
  // Not minified, because plans show it.
  'compliance-job.js': { entryPoints: ['checks/compliance/job.ts'], platform: 'node' },
  'rotation-job.js': { entryPoints: ['checks/compliance/rotation-job.ts'], platform: 'node' },
  'access-page.js': { ...page, entryPoints: ['checks/access/page/main.tsx'] },
  'access-page.css': { ...page, entryPoints: ['checks/access/page/page.css'] },
} satisfies Readonly<Record<string, BuildOptions>>;

export type Bundle = keyof typeof bundles;

const built = new Map<Bundle, string>();

/** Returns the text of a bundle. The package has them built. A clone builds them when they are needed. */
export function bundle(name: Bundle): string {
  if (!runsFromSource) return readFileSync(join(libraryRoot, 'dist/bundles', name), 'utf8');
  // The package does not depend on it.
  const { buildSync }: typeof import('esbuild') = require('esbuild');
  const shared = {
    absWorkingDir: libraryRoot,
    bundle: true,
    write: false,
    target: 'es2022',
    charset: 'utf8',
  } as const;
  if (!built.has(name)) built.set(name, buildSync({ ...bundles[name], ...shared }).outputFiles[0]!.text);
  return built.get(name)!;
}

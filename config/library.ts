import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Whether this is a clone, which runs its TypeScript through a loader. The package runs compiled code from `dist/`. */
export const runsFromSource: boolean = __filename.endsWith('.ts');

/** Folder with Strongroom's own package.json: the root of a clone, or `node_modules/strongroom`. */
export const libraryRoot: string = join(__dirname, runsFromSource ? '..' : '../..');

export const libraryVersion: string = JSON.parse(readFileSync(join(libraryRoot, 'package.json'), 'utf8')).version;

/** File that marks the root of a project. */
export const configFile = 'strongroom.config.ts';

/** Programs that run outside this process: in a pod, or in a browser. */
export type Bundle = 'compliance-job.js' | 'rotation-job.js' | 'access-page.js' | 'access-page.css';

/** Returns the text of a bundle. The package has them built. A clone builds them when they are needed. */
export function bundle(name: Bundle): string {
  if (runsFromSource) return require('../scripts/bundles').buildBundle(name);
  return readFileSync(join(libraryRoot, 'dist/bundles', name), 'utf8');
}

/** Folders of the library. In a clone, the others belong to the example project or to the tests. */
export const libraryFolders = [
  'constructs',
  'policies',
  'config',
  'stacks',
  'synth',
  'checks',
  'toolkit',
  'cli',
  'region',
] as const;

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Whether this is a clone, which runs its TypeScript through a loader. The package runs compiled code from `dist/`. */
export const runsFromSource: boolean = __filename.endsWith('.ts');

/** Folder with Strongroom's own package.json: the root of a clone, or `node_modules/strongroom`. */
export const libraryRoot: string = join(__dirname, runsFromSource ? '..' : '../..');

export const libraryVersion: string = JSON.parse(readFileSync(join(libraryRoot, 'package.json'), 'utf8')).version;

/** File that marks the root of a project. */
export const configFile = 'strongroom.config.ts';

/** Folders of the library. In a clone, the others belong to the example project or to the tests. */
export const libraryFolders = [
  'constructs',
  'policies',
  'config',
  'stacks',
  'synth',
  'checks',
  'toolkit',
  'region',
  'cli',
] as const;

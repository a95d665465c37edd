import { join } from 'node:path';
import { commandLine } from '../../cli/strongroom';
import { libraryRoot } from '../../config/library';
import { printEntries } from './entry';
import type { Surface } from './surface';

export const reportFile: string = join(libraryRoot, 'api/report.txt');

/** Returns the text of the API report. */
export function reportOf(surface: Surface): string {
  const header = '# Everything public: imports, commands, and the JSON that they print. Written by `npm run api`.';
  return `${header}\n${printEntries(surface.entries(commandLine()))}`;
}

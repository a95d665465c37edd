import { publicConstructFiles } from '../public-constructs';
import { commandsPage } from './commands';
import { configurationPage } from './configuration';
import { constructsPage, platformPage, testingPage } from './constructs';
import { loadSource, root, type Source } from './source';

export const loadLibrary = (): Source => loadSource(['index.ts', 'testing.ts', ...publicConstructFiles(root)]);

/** Returns the pages of the reference, by their paths in the repository. */
export function referencePages(source: Source = loadLibrary()): Readonly<Record<string, string>> {
  return {
    'docs/reference/commands.md': commandsPage(),
    'docs/reference/configuration.md': configurationPage(source),
    'docs/reference/constructs.md': constructsPage(source),
    'docs/reference/platform.md': platformPage(source),
    'docs/reference/testing.md': testingPage(source),
  };
}

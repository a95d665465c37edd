import { commandsPage } from './commands';
import { configurationPage } from './configuration';
import { constructsPage, platformPage, testingPage } from './constructs';
import { filesIn, loadSource } from './source';

/** Returns the pages of the reference, by their paths in the repository. */
export function referencePages(): Readonly<Record<string, string>> {
  const source = loadSource(['index.ts', 'testing.ts', ...filesIn('constructs')]);
  return {
    'docs/reference/commands.md': commandsPage(),
    'docs/reference/configuration.md': configurationPage(source),
    'docs/reference/constructs.md': constructsPage(source),
    'docs/reference/platform.md': platformPage(source),
    'docs/reference/testing.md': testingPage(source),
  };
}

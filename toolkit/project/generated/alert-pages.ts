import { posix } from 'node:path';
import { libraryRoot } from '../../../config/library';
import { type FileKind, mark } from './file-kind';
import { filesAt, textAt } from './stale-files';

const places = ['docs/alerts.md', 'docs/runbooks'];
const header = `<!-- ${mark} It is a copy of Strongroom's page. -->\n`;

/** The page that alerts link to, and its runbooks. A project gets copies if its alerts link to a `docs/alerts.md`. A clone has the originals. */
export const alertPages: FileKind = {
  places,
  files: ({ root, environments }) => {
    const isLinked = environments.some(
      ({ monitoring }) => monitoring !== false && monitoring.alertsPage.includes('docs/alerts.md'),
    );
    if (!isLinked || root === libraryRoot) return [];
    const pages = places.flatMap((place) => filesAt(libraryRoot, place)).filter((path) => path.endsWith('.md'));
    return pages.map((path) => [path, header + withoutOtherLinks(path, textAt(libraryRoot, path)!, pages)]);
  },
  isMarked: (text) => text.startsWith(`<!-- ${mark}`),
  wayOut: 'Rename or delete it. To keep it, let `alertsPage` name another page than docs/alerts.md.',
};

/** A project does not have the other pages of the manual. A link to one becomes its path in the installed package. */
function withoutOtherLinks(path: string, text: string, copied: readonly string[]): string {
  return text.replace(
    /!?\[([^\][]*)\]\((?!\w+:)([^)#\s]+)(#[^)\s]*)?\)/g,
    (link, label: string, file: string, section = '') => {
      const target = posix.join(posix.dirname(path), file);
      if (copied.includes(target)) return link;
      const isInstalled = target.startsWith('docs/') && !`${target}/`.startsWith('docs/access/');
      return isInstalled ? `${label} (\`node_modules/strongroom/${target}${section}\`)` : label;
    },
  );
}

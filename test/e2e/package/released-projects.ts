// A team started its project with a release, and updates it to this version.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { ListrTask } from 'listr2';
import { commitsWith, releasedProject } from '../../released/lists';
import type { Results } from '../results';
import { commit, vendoredIn } from './company';
import type { Folder } from './folder';

/**
 * @param folder An installed project. Its packages are reused, and its other files are replaced.
 * @param source A project that has this version in vendor/.
 */
export function updateReleasedProjects(results: Results, folder: Folder, source: Folder): ListrTask[] {
  return commitsWith('project').map((release) =>
    results.check(`the project that ${release} wrote passes update, check and its tests`, async () => {
      await folder.run("git rm -rq . ':!package-lock.json' && rm -rf .git .strongroom cdktf.out");
      for (const [path, text] of releasedProject(release)) folder.write(path, text);
      await folder.run(`git init -q -b main && ${commit}`);
      await folder.run(`npx strongroom update '${join(source.path, 'vendor', vendoredIn(source))}'`);
      assert.equal(vendoredIn(folder), vendoredIn(source));
      // A team runs the `update` of its release, which needs these two files of the new version.
      await folder.run('cd node_modules/strongroom && ls cli/bin.js dist/cli/strongroom.js');
      assert.match(await folder.run(`${commit} && npx strongroom check && npm test`), /Tests: +[1-9]\d* passed/);
      await folder.requireClean();
      return undefined;
    }),
  );
}

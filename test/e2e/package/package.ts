import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ListrTask } from 'listr2';
import { libraryRoot, libraryVersion } from '../../../config/library';
import type { Results } from '../results';
import { startFromGit } from './cdktf-template';
import { commit, startFromTarball, vendoredIn, workInClone } from './company';
import { useFirstVault } from './first-vault';
import { Folder } from './folder';
import { followGuides } from './guides';
import { updateReleasedProjects } from './released-projects';

/**
 * Uses the package as a team does, in folders outside the clone. It needs npm's registry, or its cache.
 *
 * @param more Checks of the finished project: installed, committed, and with the values of `acme` in company.ts.
 */
export async function checkPackage(
  results: Results,
  env: NodeJS.ProcessEnv,
  more: (project: Folder) => readonly ListrTask[] = () => [],
): Promise<void> {
  const root = mkdtempSync(join(tmpdir(), 'strongroom-package-'));
  const folder = (name: string) => new Folder(join(root, name), env);
  const [source, project, clone, template] = [folder('source'), folder('acme'), folder('clone'), folder('template')];
  const failures = results.failures.length;
  /** Each step needs those before it. */
  const inOrder = (title: string, steps: readonly ListrTask[]): ListrTask => ({
    title,
    task: (_, task) => task.newListr([...steps], { concurrent: false, exitOnError: true }),
  });
  const fromTarball = inOrder('from a tarball', [
    results.check(
      'npm pack',
      async () => void (await source.run(`npm pack --silent '${libraryRoot}' --pack-destination ..`)),
    ),
    ...startFromTarball(results, project, join(root, `strongroom-${libraryVersion}.tgz`)),
    ...workInClone(results, clone, project),
    ...updateReleasedProjects(results, clone, project),
  ]);
  const fromGit = inOrder('from a Git URL', [
    results.check('a repository has the files of this checkout', () => commitCheckout(source)),
    ...startFromGit(results, template, `git+file://${source.path}`),
  ]);
  try {
    await results.run([results.phase('package', () => [fromTarball, fromGit], 2)]);
    if (results.failures.length > failures) return;
    const same = results.check('package: the tarball and the Git URL give the same files', () => {
      assert.equal(vendoredIn(template), vendoredIn(project));
      return undefined;
    });
    const tarball = join(project.path, 'vendor', vendoredIn(project));
    const guides = followGuides(results, folder('reader'), tarball);
    const firstVault = results.check('dev fetches its programs, and gives a developer a secret, but no write', () =>
      useFirstVault(tarball, env),
    );
    const uses = [
      inOrder('the manual', guides),
      results.phase('the finished project', () => [...more(project)]),
      firstVault,
    ];
    await results.run([same, results.phase('package in use', () => uses, 2)]);
  } finally {
    if (results.failures.length === failures) rmSync(root, { recursive: true });
    else console.log(`The folders of the package's checks stay in ${root}.`);
  }
}

/** A Git URL of the clone itself would not have the changes that are not committed yet. */
async function commitCheckout(source: Folder): Promise<undefined> {
  const listed = execFileSync('git', ['ls-files', '-zco', '--exclude-standard'], {
    cwd: libraryRoot,
    encoding: 'utf8',
  });
  for (const file of listed.split('\0').filter((file) => file !== '' && existsSync(join(libraryRoot, file))))
    cpSync(join(libraryRoot, file), join(source.path, file));
  await source.run(`git init -q -b main && ${commit}`);
  return undefined;
}

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { newCommand } from '../e2e/package/company';
import { Folder } from '../e2e/package/folder';
import { runFolder } from '../e2e/run-folder';

/** Starts a project from a tarball. Returns the files that a team commits, without the tarball, the lock file and the keys. */
export async function newProjectFiles(tarball: string): Promise<ReadonlyMap<string, string>> {
  mkdirSync(runFolder, { recursive: true });
  const root = mkdtempSync(join(tmpdir(), 'released-'));
  const project = new Folder(join(root, 'acme'), process.env);
  try {
    await project.run(`npm init -y
      npm install '${resolve(tarball)}'
      ${await newCommand(project)}
      npx strongroom tenant new shop --database --database-host shop.db.acme.test
      npx strongroom tenant new parcels --database mysql --database-host parcels.db.acme.test
      git init -q`);
    const paths = await project.run(
      "git ls-files -o --exclude-standard ':!vendor' ':!package-lock.json' ':!environments/keys'",
    );
    return new Map(paths.split('\n').map((path) => [path, project.read(path)]));
  } finally {
    rmSync(root, { recursive: true });
  }
}

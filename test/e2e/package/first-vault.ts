// A developer gets from the tarball to a secret: without root, with an empty home folder, and without Vault or Terraform on PATH.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { chmodSync, copyFileSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { startAnswering } from '../../../toolkit/dev/servers/loopback';
import { Skip } from '../results';
import { Folder } from './folder';

const asUser = process.getuid?.() === 0 ? 'setpriv --reuid 65534 --regid 65534 --clear-groups ' : '';

export async function useFirstVault(tarball: string, env: NodeJS.ProcessEnv): Promise<undefined> {
  const HOME = mkdtempSync(join(tmpdir(), 'developer-'));
  chmodSync(HOME, 0o777);
  const PATH = withoutPrograms(env['PATH']!, HOME);
  const ofNetwork = Object.entries(env).filter(([name]) => /_proxy$|^SSL_|_CA_|^npm_config_registry$/i.test(name));
  // The publisher refuses every request, so the programs come from conda-forge or not at all.
  const { url: STRONGROOM_RELEASES_URL, stop } = await startAnswering(403, '');
  const project = new Folder(join(HOME, 'first'), {
    ...Object.fromEntries(ofNetwork),
    PATH,
    HOME,
    STRONGROOM_RELEASES_URL,
  });
  const run = (command: string, exitCode = 0) => project.run(asUser + command, exitCode);
  try {
    if (
      spawnSync('sh', ['-c', `${asUser}sh -c 'micromamba --version && node --version'`], { env: { PATH } }).status !== 0
    )
      throw new Skip(
        'a user without root and without Vault on PATH has no micromamba or no Node.js, so dev fetches nothing',
      );
    copyFileSync(tarball, join(HOME, 'strongroom.tgz'));
    for (const path of [project.path, join(HOME, 'strongroom.tgz')]) chmodSync(path, 0o777);
    for (const command of ['npm init -y', 'npm install ../strongroom.tgz', 'npx strongroom new', 'npm install'])
      await run(command);
    const asApp = 'npx strongroom dev --as demo-app -- vault kv';
    assert.match(await run(`${asApp} get demo/kv/api`), /vault .* Fetching.*terraform .* Fetching.*= Data =/s);
    const refused = await run(`${asApp} put demo/kv/api key=other`, 2);
    assert.match(refused, /permission denied/);
    assert.doesNotMatch(refused, /Fetching/);
    assert.deepEqual(
      ['.vault-token', 'first/cdktf.out'].filter((path) => existsSync(join(HOME, path))),
      [],
    );
    return undefined;
  } finally {
    stop();
    rmSync(HOME, { recursive: true, force: true });
  }
}

/** Replaces each folder of a PATH that has Vault or Terraform by one with links to its other programs. */
function withoutPrograms(path: string, home: string): string {
  const hidden = ['vault', 'terraform'];
  const folders = path.split(delimiter).map((folder, index) => {
    if (!hidden.some((name) => existsSync(join(folder, name)))) return folder;
    const links = join(home, `bin-${index}`);
    mkdirSync(links);
    for (const name of readdirSync(folder))
      if (!hidden.includes(name)) symlinkSync(join(folder, name), join(links, name));
    return links;
  });
  return folders.join(delimiter);
}

import { existsSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';

/** HOME for the commands under test. It has the developer's caches and settings, but not the token of `vault login`. */
export const HOME = withoutToken(homedir());

function withoutToken(home: string) {
  if (!existsSync(join(home, '.vault-token'))) return home;
  const folder = mkdtempSync(join(tmpdir(), 'home-'));
  for (const name of readdirSync(home)) {
    if (name !== '.vault-token') symlinkSync(join(home, name), join(folder, name));
  }
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

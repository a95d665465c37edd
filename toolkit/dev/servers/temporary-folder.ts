import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const folders: string[] = [];

/** Creates a private folder that is deleted when this process ends. Deletes the folders of processes that were killed. */
export function temporaryFolder(name: string, parent: string = tmpdir()): string {
  for (const entry of readdirSync(parent)) {
    const [, owner] = /^strongroom-[a-z]+-p(\d+)-\w{6}$/.exec(entry) ?? [];
    if (owner && hasEnded(Number(owner))) deleteFolder(join(parent, entry));
  }
  if (folders.length === 0) process.once('exit', () => folders.forEach(deleteFolder));
  const folder = mkdtempSync(join(parent, `strongroom-${name}-p${process.pid}-`));
  folders.push(folder);
  return folder;
}

export function deleteFolder(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch {
    // It belongs to another user, or a server still writes to it. A later run tries again.
  }
}

function hasEnded(pid: number): boolean {
  try {
    return !process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH';
  }
}

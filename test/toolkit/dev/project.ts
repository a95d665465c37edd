import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { libraryRoot } from '../../../config/library';
import { withoutVault } from '../../servers/dev-vault';

export const withoutPrograms =
  withoutVault ||
  (spawnSync('terraform', ['-help'], { env: { ...process.env, CHECKPOINT_DISABLE: '1' } }).error &&
    'terraform is not on PATH') ||
  (!process.env['STRONGROOM_PROVIDER_MIRROR'] && 'STRONGROOM_PROVIDER_MIRROR is not set');

/** Starts `strongroom dev` as a process, so that its command has streams, and a test can kill it. */
export function startDev(cwd: string, args: readonly string[], variables = {}) {
  const child = spawn(process.execPath, [join(libraryRoot, 'cli/bin.js'), 'dev', ...args], {
    cwd,
    env: { ...process.env, ...variables },
  });
  const output = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const)
    child[stream].on('data', (data) => {
      output[stream] += data;
    });
  const ended = once(child, 'close').then(([status]) => ({ status, ...output }));
  /** Waits until the command has printed a text. */
  const printed = (text: string) =>
    new Promise<string>((resolve, reject) => {
      child.stdout.on('data', () => output.stdout.includes(text) && resolve(output.stdout));
      ended.then(({ stderr }) => reject(new Error(stderr)));
    });
  return { child, ended, printed };
}

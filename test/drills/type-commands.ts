import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

/**
 * Runs commands in the folder of this program, as an operator would.
 *
 * @param typed On standard input.
 * @throws Error with the last lines of their error output if one of them fails.
 */
export async function typeCommands(lines: string, env: NodeJS.ProcessEnv, typed = ''): Promise<string> {
  const cwd = join(__dirname, '../..');
  const running = promisify(execFile)('bash', ['-c', `set -euo pipefail\n${lines}`], { cwd, env, timeout: 1_800_000 });
  running.child.stdin?.end(typed);
  const { stdout } = await running.catch(({ killed, stderr }: { killed?: boolean; stderr: string }) => {
    if (killed) throw new Error(`This did not finish within half an hour:\n${lines}`);
    throw new Error(stderr.trim().split('\n').slice(-30).join('\n'));
  });
  return stdout;
}

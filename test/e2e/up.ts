import { equal, match, ok } from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { local } from '../../environments/local';
import { parseEnvironment } from '../example/project';
import { canDeploy } from './in-region';
import { leftNothing, machine, remains } from './leftovers';
import type { Results, Say } from './results';
import { until } from './until';

/** `strongroom up`, as a person runs it. @param env Variables of the user. */
export async function checkUp(results: Results, env: NodeJS.ProcessEnv): Promise<void> {
  if (!(await canDeploy('up', results, parseEnvironment(local)))) return;
  const before = await machine();
  const lookAround = async (say: Say) => {
    const start = Date.now();
    const { child, name, lines, printed } = up(env, say);
    const ended = once(child, 'close');
    await Promise.race([printed(/exit the shell/), ended]);
    const seconds = Math.round((Date.now() - start) / 1000);
    const suggested = lines
      .slice(lines.findIndex((line) => line.includes('is deployed')))
      .filter((line) => /^ {2}\w/.test(line));
    child.stdin.end(['set -e', ...suggested, 'terraform version'].join('\n'));
    const [code] = await ended;
    equal(code, 0, lines.slice(-30).join('\n'));
    for (const expected of [/vault-2 +(\d)\/\1 +Running/, /Sealed +false/, /strongroom-local-state/]) {
      match(lines.join('\n'), expected);
    }
    await leftNothing(before, name);
    return `ready after ${seconds} s`;
  };
  await results.run([
    results.check('up: after kill -9, while Vault runs in pods, nothing is left on this machine', async (say) => {
      const { child, name, printed } = up(env, say);
      await Promise.race([printed(/initialize Vault/), once(child, 'close')]);
      ok(child.kill('SIGKILL') && remains(name).length > 0, 'it has ended before');
      await until(async () => remains(name).length === 0 || remains(name).join(', '));
      return leftNothing(before, name);
    }),
    results.check('up: the commands that it suggests work in its shell, and exit leaves nothing behind', lookAround),
    results.check('up: the same a second time', lookAround),
  ]);
}

function up(env: NodeJS.ProcessEnv, say: Say) {
  const child = spawn(process.execPath, ['cli/bin.js', 'up'], { env: { ...env, SHELL: 'sh', NO_COLOR: '1' } });
  // It can end without reading its input.
  child.stdin.on('error', () => {});
  const lines: string[] = [];
  for (const input of [child.stdout, child.stderr]) {
    createInterface({ input }).on('line', (line) => {
      lines.push(line);
      say(line);
    });
  }
  const printed = (text: RegExp) =>
    new Promise((resolve) => child.stdout.on('data', (data) => text.test(String(data)) && setImmediate(resolve)));
  return { child, name: `strongroom-${child.pid}`, lines, printed };
}

import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { canCreateCgroups } from '../../region/cgroups';
import { ownNamespaces } from '../../region/namespaces';
import { testUnless } from '../conditions';

const root = join(__dirname, '../..');
const started: ChildProcess[] = [];
afterEach(() => {
  for (const child of started.splice(0)) child.kill('SIGKILL');
});

/** A user with a cache of their own. `down` finds regions by their folders there, so that it sees no others. */
function newUser() {
  const home = mkdtempSync(join(tmpdir(), 'down-'));
  // A region starts its first process with this program, which the machine need not have.
  writeFileSync(join(home, 'dumb-init'), '#!/bin/sh\nshift 2\nexec "$@"\n', { mode: 0o755 });
  const env = { PATH: `${home}:${process.env['PATH']}`, XDG_CACHE_HOME: home, TMPDIR: process.env['TMPDIR'] };
  const down = (more: NodeJS.ProcessEnv = {}) =>
    new Promise<{ status: unknown; stderr: string }>((resolve) => {
      const options = { cwd: home, env: { ...env, ...more } };
      execFile(process.execPath, [join(root, 'cli/bin.js'), 'down'], options, (error, _, stderr) =>
        resolve({ status: error?.code ?? 0, stderr }),
      );
    });
  return { cache: join(home, 'strongroom'), env, down };
}

/** Runs two sleeping processes as `up` runs a region. */
async function startRegion(env: NodeJS.ProcessEnv) {
  const script = `require('./region/namespaces.ts')
    .runInNamespaces(['sh', '-c', 'sleep 120 & echo ready; exec sleep 120'], process.env).then(process.exit)`;
  const up = spawn(process.execPath, ['-r', 'tsx/cjs', '-e', script], {
    cwd: root,
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  started.push(up);
  // All processes of the region have this output, so that it closes with the last of them.
  const closed = once(up, 'close');
  await Promise.race([once(up.stdout, 'data'), closed]);
  return { up, closed, name: `strongroom-${up.pid}` };
}

const cgroupsOf = (name: string) =>
  ['.', ...readdirSync('/sys/fs/cgroup')].map((one) => join('/sys/fs/cgroup', one, name)).filter(existsSync);

const canIsolate = () =>
  spawnSync('setpriv', ['--pdeathsig', 'KILL', 'unshare', ...ownNamespaces, 'true']).status === 0 && canCreateCgroups();
const testAsRoot = testUnless(!canIsolate() && 'this process cannot create namespaces and cgroups');

test('without a region, down exits with 0 outside a project, and creates nothing', async () => {
  const { cache, down } = newUser();
  expect(await down()).toEqual({ status: 0, stderr: expect.stringMatching(/^No region is running\./) });
  expect(existsSync(cache)).toBe(false);
});

test('the folder of a region that has ended is deleted; the cache and the new owner of its process ID stay', async () => {
  const { cache, down } = newUser();
  const other = spawn('sleep', ['120']);
  started.push(other);
  const name = `strongroom-${other.pid}`;
  for (const folder of [`${name}/logs`, 'vault-1.21.1', 'strongroom-notes'])
    mkdirSync(join(cache, folder), { recursive: true });
  expect(await down({ STRONGROOM_CGROUP: name })).toEqual({
    status: 1,
    stderr: 'This shell is in a region. To delete it, exit the shell.\n',
  });
  expect(readdirSync(cache)).toContain(name);
  expect(await down()).toMatchObject({ status: 0, stderr: expect.stringContaining(`remains of the region ${name}`) });
  expect(readdirSync(cache).sort()).toEqual(['strongroom-notes', 'vault-1.21.1']);
  expect([other.exitCode, other.signalCode]).toEqual([null, null]);
});

testAsRoot('down stops all processes of a region, and none of another region', async () => {
  const [user, other] = [newUser(), newUser()];
  const [region, kept] = await Promise.all([startRegion(user.env), startRegion(other.env)]);
  expect(cgroupsOf(region.name)).not.toEqual([]);
  expect(await user.down()).toEqual({
    status: 0,
    stderr: `Stopping the region ${region.name}\nThe region ${region.name} is deleted.\n`,
  });
  expect(await region.closed).toEqual([137, null]);
  expect([cgroupsOf(region.name), readdirSync(user.cache)]).toEqual([[], []]);
  expect([kept.up.exitCode, readdirSync(other.cache)]).toEqual([null, [kept.name]]);

  // Without down, a region deletes its remains itself.
  kept.up.kill('SIGKILL');
  await kept.closed;
  for (let tries = 0; tries < 300 && readdirSync(other.cache).length > 0; tries++) await sleep(100);
  expect([cgroupsOf(kept.name), readdirSync(other.cache)]).toEqual([[], []]);
});

testAsRoot('down deletes the cgroups that are left when up is killed with all its children', async () => {
  const { cache, env, down } = newUser();
  const { up, closed, name } = await startRegion(env);
  const children = readFileSync(`/proc/${up.pid}/task/${up.pid}/children`, 'utf8').trim().split(' ');
  for (const id of [...children.reverse(), up.pid]) process.kill(Number(id), 'SIGKILL');
  await closed;
  mkdirSync(join(cgroupsOf(name)[0]!, 'node-0a'));
  expect((await down()).status).toBe(0);
  expect([cgroupsOf(name), readdirSync(cache)]).toEqual([[], []]);
});

// Compares `access --live` with a script of `vault list` and `vault read`, on one development server.
// Usage: live.ts <policies> [entities] [--without-script]

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { startDevVault } from '../test/servers/dev-vault';
import { table } from '../toolkit/text';

const [policies = 500, entities = policies / 5] = process.argv.slice(2).map(Number).filter(Boolean);
const teams = Math.ceil(policies / 10);

type Vault = Awaited<ReturnType<typeof startDevVault>>;

/** Each team has ten policies, a role and a group. Each entity is in two teams, and has a template of its own. */
async function fill({ root }: Vault): Promise<void> {
  const post = (path: string, body: object) => root.expect('POST', path, { body, seconds: 600 });
  const times = async <T>(count: number, work: (index: number) => Promise<T>): Promise<T[]> => {
    const results: T[] = [];
    for (let index = 0; index < count; index++) results.push(await work(index));
    return results;
  };
  const rule = (path: string, capability: string) => `path "secret/${path}" { capabilities = ["${capability}"] }\n`;
  for (const type of ['approle', 'userpass', 'ldap']) await post(`sys/auth/${type}`, { type });
  const { accessor } = (await root.expect('GET', 'sys/auth')).data['ldap/'];
  await post('auth/userpass/users/admin', { password: 'of-the-benchmark', token_policies: 'auditor' });
  await post('sys/policies/acl/auditor', { policy: rule('metadata/*', 'list') + rule('data/*', 'read') });
  await post('sys/policies/acl/personal', {
    policy: rule('data/people/{{identity.entity.id}}/*', 'read') + rule('data/wiki', 'read'),
  });
  await times(policies, (index) => {
    const app = `team-${index % teams}/app-${index}`;
    const policy =
      rule(`data/${app}/*`, 'read') + rule(`data/${app}/admin`, 'deny') + rule(`metadata/${app}/*`, 'list');
    return post(`sys/policies/acl/app-${index}`, { policy });
  });
  const ids = await times(entities, async (index) => {
    const { id } = (await post('identity/entity', { name: `person-${index}`, policies: ['personal'] })).data;
    await post('identity/entity-alias', { name: `person-${index}`, canonical_id: id, mount_accessor: accessor });
    return id;
  });
  await times(teams, async (team) => {
    await post(`auth/approle/role/team-${team}`, { token_policies: [`app-${team}`] });
    await post('identity/group', {
      name: `team-${team}`,
      policies: Array.from({ length: 5 }, (_, index) => `app-${team + (index + 1) * teams}`),
      member_entity_ids: ids.filter((_, index) => index % teams === team || Math.floor(index / 40) % teams === team),
    });
  });
}

/** Returns the seconds that a command takes, and the usage that a program of Node.js reports. */
async function timed({ root, folder }: Vault, token: string, [program = '', ...args]: readonly string[]) {
  const started = performance.now();
  const isNode = program === process.execPath;
  const child = spawn(program, args, {
    cwd: folder,
    env: { ...process.env, VAULT_ADDR: root.address, VAULT_TOKEN: token },
    stdio: ['ignore', 'ignore', 'inherit', isNode ? 'ipc' : 'ignore'],
  });
  let usage: NodeJS.ResourceUsage | undefined;
  child.on('message', (message) => {
    usage = message as NodeJS.ResourceUsage;
  });
  const [code] = await once(child, 'exit');
  if (code !== 0) throw new Error(`${args.join(' ')} exited with ${code}`);
  return { seconds: (performance.now() - started) / 1000, usage };
}

async function main(): Promise<void> {
  const vault = await startDevVault();
  try {
    console.error(`writing ${policies} policies and ${entities} entities`);
    await fill(vault);
    const token = (await vault.root.expect('GET', 'auth/token/lookup-self')).data.id;
    const strongroom = [process.execPath, '-r', join(__dirname, 'report-usage.js'), join(__dirname, '../cli/bin.js')];
    const commands = {
      'access --live': [...strongroom, 'access', '--live'],
      'access --live --html': [...strongroom, 'access', '--live', '--html'],
      ...(!process.argv.includes('--without-script') && { script: ['bash', join(__dirname, 'live.sh')] }),
    };
    const rows = [];
    for (const [name, command] of Object.entries(commands)) {
      console.error(`running ${name}`);
      const { seconds, usage } = await timed(vault, token, command);
      const cpu = usage ? ((usage.userCPUTime + usage.systemCPUTime) / 1e6).toFixed(1) : '';
      rows.push([name, seconds.toFixed(1), cpu, usage ? Math.round(usage.maxRSS / 1024) : '']);
    }
    console.log(table(['program', 'seconds', 'CPU s', 'peak MB'], rows));
    console.log(`The page has ${(statSync(join(vault.folder, '.strongroom/access.html')).size / 1e6).toFixed(1)} MB.`);
  } finally {
    await vault.stop();
  }
}

void main();

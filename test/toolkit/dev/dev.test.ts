import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { rootCertificates } from 'node:tls';
import { libraryRoot } from '../../../config/library';
import { findPostgres } from '../../../toolkit/dev/servers/postgres';
import { findRedis } from '../../../toolkit/dev/servers/redis';
import { temporaryFolder } from '../../../toolkit/dev/servers/temporary-folder';
import { Identity } from '../../../toolkit/identity';
import { poll } from '../../../toolkit/poll';
import { tenantSource } from '../../../toolkit/project/tenant-new/tenant-source';
import { runStacks } from '../../../toolkit/terraform/run-stacks';
import { testUnless } from '../../conditions';
import { config, Folder, smallProject } from '../review/check/small-project';
import { startDev, withoutPrograms } from './project';

const withVault = testUnless(withoutPrograms);

/** A tenant whose servers are all at one port of loopback. */
const connectedTenant = (port: number) => `
import { GenericEndpoint } from '@cdktf/provider-vault/lib/generic-endpoint';
import { LdapSecretBackend } from '@cdktf/provider-vault/lib/ldap-secret-backend';
import { Construct } from 'constructs';
import * as s from 'strongroom';

export class Farm extends Construct {
  constructor(scope) {
    super(scope, 'farm');
    const app = new s.Workload(this, 'farm-app', { namespace: 'farm', serviceAccount: 'app' });
    new s.Deployment(app, { image: '444455556666.dkr.ecr.eu-central-1.amazonaws.com/app:1.0.0', port: 8080 });
    const kv = new s.KvEngine(this, 'kv', { path: 'farm' });
    kv.secret('api', { fields: { api_key: s.asked } }).deliver(app, { as: 'api', onChange: 'restart', env: { API_KEY: 'api_key' } });
    for (const name of ['app/own', 'other/own']) kv.secret(name, { fields: { key: s.asked } });
    const { accessor } = new s.ExistingAuth(this, 'cluster', { path: 'kubernetes', type: 'kubernetes' });
    app.allow(this, 'farm/data/{{identity.entity.aliases.' + accessor + '.metadata.service_account_name}}/own', 'read');

    const engine = new s.DatabaseEngine(this, 'db', { path: 'farm-db', maxTtl: s.Duration.hours(24) });
    const server = { host: 'localhost', port: ${port}, username: 'vault' };
    const description = 'First password';
    const bootstrapPassword = new s.SecretSource(this, 'password', { description });
    const ttl = s.Duration.hours(1);
    new s.MysqlConnection(engine, 'mysql', { ...server, bootstrapPassword }).role('reports', { statements: s.mysql.readOnly('farm'), ttl });
    new s.MongoConnection(engine, 'mongo', { ...server, bootstrapPassword });
    new s.RedisConnection(engine, 'redis', {
      ...server,
      ca: ${JSON.stringify(rootCertificates[0])},
      bootstrapPassword: new s.ThrowAwayPassword(this, 'redis_password', { description }),
    }).role('carts', { statements: s.redis.readWrite('cart:'), ttl }).grantCredentials(app);
    new s.JwtAuth(this, 'jobs', { path: 'farm-jobs', discoveryUrl: 'https://127.0.0.1:${port}' });
    new LdapSecretBackend(this, 'ldap', { path: 'farm-ldap', url: 'ldap://127.0.0.1:${port}', binddn: 'cn=vault', bindpass: 'real' });
    const raw = { plugin_name: 'postgresql-database-plugin', connection_url: 'postgresql://127.0.0.1:${port}/farm' };
    new GenericEndpoint(this, 'raw', { path: 'farm-db/config/raw', dataJson: JSON.stringify(raw) });
  }
}`;

function descendantsOf(pid: number): number[] {
  const found = new Set([pid]);
  const all = processes();
  for (const ancestor of found) for (const { id, parent } of all) if (parent === ancestor) found.add(id);
  return [...found];
}

function processes() {
  const rows = execFileSync('ps', ['-A', '-o', 'pid=,ppid=,stat='], { encoding: 'utf8' }).trim().split('\n');
  const fields = rows.map((row) => row.trim().split(/\s+/)).filter(([, , state]) => !state!.startsWith('Z'));
  return fields.map(([id, parent]) => ({ id: Number(id), parent: Number(parent) }));
}

withVault(
  'two runs at once reach no server of the environment, and leave nothing after Ctrl-C and kill -9',
  async () => {
    let connections = 0;
    const listener = createServer((socket) => {
      connections++;
      socket.destroy();
    }).unref();
    await once(listener.listen(0, '127.0.0.1'), 'listening');
    const { port } = listener.address() as AddressInfo;
    const project = smallProject({ 'farm.ts': connectedTenant(port), 'bills.ts': tenantSource('bills', 'postgres') })
      .replace(config, 'class Shop', "import { Bills } from './bills';\nimport { Farm } from './farm';\nclass Shop")
      .replace(config, 'shop: Shop', 'bills: Bills, farm: Farm')
      .replace(config, 'login.acme.test', `127.0.0.1:${port}`)
      .replace(
        config,
        "['shop']",
        `['bills', 'farm'], namespaces: { bills: { owner: 'bills' }, farm: { owner: 'farm' } }, databases: { 'bills-db': { host: 'localhost', port: ${port} } }`,
      );
    const home = new Folder().write({ '.vault-token': 'real' });
    const addresses = [
      'VAULT_ADDR',
      'VAULT_AGENT_ADDR',
      'TF_VAR_vault_address',
      'AWS_ENDPOINT_URL',
      'AWS_ENDPOINT_URL_S3',
      'AWS_EC2_METADATA_SERVICE_ENDPOINT',
      'HTTPS_PROXY',
    ];
    const secrets = [
      'VAULT_TOKEN',
      'VAULT_NAMESPACE',
      'AWS_ACCESS_KEY_ID',
      'AWS_SECRET_ACCESS_KEY',
      'TF_VAR_password',
      'TF_VAR_redis_password',
      'TF_VAR_bills_db_password',
    ];
    const variables = {
      HOME: home.root,
      CHECKPOINT_DISABLE: undefined,
      ...Object.fromEntries(addresses.map((name) => [name, `http://127.0.0.1:${port}`])),
      ...Object.fromEntries(secrets.map((name) => [name, 'real'])),
    };
    const [postgres, redis] = await Promise.all([findPostgres(), findRedis()]);
    for (const tool of [postgres, redis])
      if ('sentence' in tool) console.error(`SKIPPED a local database of dev: ${tool.sentence}`);
    const as = (name: string, script: string) =>
      startDev(
        project.root,
        ['--as', name, '--', 'sh', '-c', `echo $STRONGROOM_SECRETS\n${script}\nsleep 600 & echo waiting; wait`],
        variables,
      );
    const farm = as(
      'farm-app',
      `echo $API_KEY $(cat $STRONGROOM_SECRETS/api/api_key)
     vault kv put farm/api api_key=new 2>&1 | grep -o 'permission denied'
     echo $(vault kv get -field=key farm/app/own)
     vault kv get farm/other/own 2>&1 | grep -o 'permission denied'
     vault read farm-db/creds/carts | grep -c username`,
    );
    const bills = as(
      'bills-app',
      `eval $(vault read bills/database/creds/bills-app | sed -n 's/^username */user=/p; s/^password */password=/p' | sed "s/=\\(.*\\)/='\\1'/")
     echo $(PGUSER=$user PGPASSWORD=$password psql -XqAt "\${STRONGROOM_BILLS_DATABASE_BILLS_DB_URL:?}" -c 'CREATE TABLE t (); SELECT current_database()')`,
    );
    try {
      const outputs = await Promise.all([farm.printed('waiting'), bills.printed('waiting')]);
      const [ofFarm = [], ofBills = []] = outputs.map((text) => text.trim().split('\n'));
      const denied = 'permission denied';
      expect(ofFarm.slice(1, -1)).toEqual([
        'sample-api_key sample-api_key',
        denied,
        'sample-key',
        denied,
        'sentence' in redis ? '0' : '1',
      ]);
      expect(ofBills.slice(1, -1)).toEqual(['sentence' in postgres ? '' : 'bills']);

      const started = [farm, bills].flatMap(({ child }) => descendantsOf(child.pid!));
      farm.child.kill('SIGINT');
      bills.child.kill('SIGKILL');
      const { status, stderr } = await farm.ended;
      expect(status).toBe(130);
      for (const name of ['db/mysql', 'db/mysql/reports', 'db/mongo', 'ldap', 'raw'])
        expect(stderr).toContain(`qa-tenant-farm/farm/${name}`);
      expect(existsSync(ofFarm[0]!)).toBe(false);
      const left = () => processes().filter(({ id }) => started.includes(id));
      await poll(async () => (left().length > 0 ? 'running' : {}), 60);
      expect(left()).toEqual([]);
      temporaryFolder('next');
      expect(existsSync(ofBills[0]!)).toBe(false);
      expect(connections).toBe(0);
      expect(home.read('.vault-token')).toBe('real');
      expect(project.has('cdktf.out')).toBe(false);
    } finally {
      for (const { child } of [farm, bills]) child.kill();
      listener.close();
    }
  },
);

withVault('all example tenants run, and a persona has the policies that they attach to its group', async () => {
  const script = 'vault token lookup -format=json; exit 3';
  const { status, stdout, stderr } = await startDev(libraryRoot, ['--as', 'operator', '--', 'sh', '-c', script]).ended;
  for (const tenant of ['ecommerce', 'gitops', 'kgc', 'smart-dairy'])
    expect(stderr).toMatch(new RegExp(`dev-tenant-${tenant}: \\d+ resources`));
  // Vault itself computes the policies of the groups.
  const { policies, identity_policies } = JSON.parse(stdout).data;
  expect(policies).toEqual(['default', ...identity_policies].sort());
  expect(policies).toEqual(expect.arrayContaining(['operator', expect.stringMatching(/^kgc/)]));
  expect(status).toBe(3);
});

test.each([
  ['--as tills', 'Did you mean till?'],
  ['qb', 'Did you mean qa?'],
  ['qa vault status', 'Put -- before a command'],
  ['-- no-such-program', "no program 'no-such-program'"],
  ['--base main --as till', 'runs no command'],
  ['--base nowhere', "no commit 'nowhere'"],
])('dev %s is refused before anything starts', async (args, message) => {
  const { status, stderr } = await smallProject().run('dev', ...args.split(' '));
  expect(stderr).toContain(message);
  expect(stderr).not.toContain('Starting');
  expect(status).toBe(1);
});

test('no real stack is planned or applied from the shell of dev', async () => {
  const context = { identity: new Identity({ STRONGROOM_DEV: 'qa' }) } as never;
  await expect(runStacks(context, [], 'apply', async () => undefined)).rejects.toThrow('belongs to strongroom dev');
});

import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { emulatedAccount } from '../../../bench/emulated-account';
import { caller } from '../../../cli/caller';
import { missingPassword } from '../../../constructs/vault/engines/database-throw-away-password';
import { authority, sign } from '../../../region/authority';
import { SynthesizedStack } from '../../../synth/synthesized-stack';
import { findPostgres, Postgres } from '../../../toolkit/dev/servers/postgres';
import { Identity } from '../../../toolkit/identity';
import { pipelines } from '../../../toolkit/project/generated/pipelines';
import { filesAt } from '../../../toolkit/project/generated/stale-files';
import { placeholders, requireSecrets, secretVariables } from '../../../toolkit/terraform/first-passwords';
import { synthesizeAll } from '../../all-stacks';
import { runProgram, SECRET } from '../../cli/run-program';
import { restoreAfterEach, testUnless } from '../../conditions';
import { example } from '../../example/project';
import { startDevVault } from '../../servers/dev-vault';
import { awsVariables } from '../../servers/moto';
import { freePort } from '../../servers/port';
import { config, Folder, smallProject } from '../review/check/small-project';
import { stackNamed } from '../review/plan/plans';

restoreAfterEach();

describe('a plan of a tenant', () => {
  const stackOf = (name: string) => synthesizeAll().stacks.find((stack) => stack.name === name)!;
  const check =
    (name: string, kind: string, actions: readonly string[], before: object | null, after: object) => () => {
      const stack = stackOf(name);
      const { address, type } = stack
        .resources('vault_database_secret_backend_connection')
        .find(({ config }) => config[kind])!;
      const change = { actions, before: before && { [kind]: [before] }, after: { [kind]: [after] }, after_unknown: {} };
      requireSecrets(caller().identity, stack, { resource_changes: [{ address, type, change }] });
    };
  const version = (password_wo_version: number) => ({ password_wo_version });

  test.each([
    ['a new connection', ['create'], null, version(1)],
    ['a replaced connection', ['delete', 'create'], version(1), version(1)],
    ['a new version of the password', ['update'], version(1), version(2)],
  ])('needs the secret for %s', (_, actions, before, after) => {
    const run = check('local-tenant-kgc', 'postgresql', actions, before, after);
    process.env['TF_VAR_kgc_db_password'] = '';
    expect(run).toThrow('there is no value in TF_VAR_kgc_db_password.');
    process.env['TF_VAR_kgc_db_password'] = SECRET;
    expect(run).not.toThrow();
  });

  test('gets its first passwords from the GitHub environment, in the step that applies and no other', () => {
    const stack = stackOf('local-tenant-kgc');
    const lasting = new SynthesizedStack(
      { ...stack, environment: { ...stack.environment, disposable: false } },
      stack.json,
    );
    const files = new Map(pipelines.files(example, [lasting]));
    const steps = [...files.values()].join('').split(/^ +- (?=run|uses)/m);
    expect(steps.filter((step) => step.includes('{{ secrets.'))).toEqual([
      expect.stringMatching(
        /strongroom apply .*\n {10}TF_VAR_kgc_db_password: \$\{\{ secrets.TF_VAR_KGC_DB_PASSWORD \}\}\n/s,
      ),
    ]);
  });

  test('is refused if it was made without the first password of Redis, which is not ephemeral', () => {
    const withPassword = (password: string) => check('local-tenant-ecommerce', 'redis', ['create'], null, { password });
    expect(withPassword('given-to-the-first-apply')).toThrow(
      /TF_VAR_ecommerce_redis_password.*npx strongroom apply local tenant-ecommerce$/,
    );
    expect(withPassword('another')).not.toThrow();
    expect(secretVariables([stackOf('local-tenant-ecommerce')])).not.toContain('TF_VAR_ecommerce_redis_password');
  });
});

describe('a stack with several variables', () => {
  const secret = { ephemeral: true, default: null };
  const use = (name: string) => `\${var.${name}}`;
  const variable = {
    token: secret,
    key: secret,
    login: secret,
    plain: { default: null },
    optional: { ...secret, default: 'a' },
    first: { default: missingPassword },
  };
  const app = {
    data_wo: { token: use('token'), plain: use('plain'), optional: use('optional') },
    users: [{ name: null }, { key_wo: use('key') }],
    login: use('login'),
    password: use('first'),
  };
  const stack = stackNamed('shop', { json: { variable, resource: { any: { app } } } });
  const before = { data_wo_revision: 1, users: [{}, { key_wo_version: 1 }], password: missingPassword };
  const check = (action: string, changed: object | null) => () => {
    const change = { actions: [action], before, after: changed && { ...before, ...changed }, after_unknown: {} };
    const resource_changes = ['any.other', 'any.app[0]'].map((address) => ({ address, type: 'any', change }));
    requireSecrets(new Identity({}), stack, { resource_changes });
  };

  test('has a secret for each write-only argument whose variable is ephemeral and has no default', () => {
    expect(secretVariables([stack])).toEqual(['TF_VAR_key', 'TF_VAR_token']);
  });

  test('gets a placeholder only for a missing secret', () => {
    expect(placeholders(new Identity({ TF_VAR_key: SECRET, TF_VAR_token: '' }), [stack])).toEqual({
      TF_VAR_token: missingPassword,
    });
  });

  test('needs only the secret whose number changes', () => {
    expect(check('update', { data_wo_revision: 2 })).toThrow('no value in TF_VAR_token.');
    expect(check('update', { users: [{}, { key_wo_version: 2 }] })).toThrow('no value in TF_VAR_key.');
    expect(check('update', { name: 'other' })).not.toThrow();
    expect(check('delete', null)).not.toThrow();
  });
});

const database = (port: number, ca: string) => `
    const engine = new DatabaseEngine(this, 'databases', { path: 'shop-database', maxTtl: Duration.hours(24) });
    const database = new PostgresConnection(engine, 'orders', {
      host: '127.0.0.1', port: ${port}, ca: ${JSON.stringify(ca)}, database: 'postgres', username: 'vault',
      bootstrapPassword: new SecretSource(this, 'orders_password', { description: 'First password' }),
    });
    const users = { statements: postgres.memberOf('readers'), ttl: Duration.hours(1) };
    database.role('reader', users).grantCredentials(till);
    // More roles`;

const lacking = ['terraform', 'vault', 'pg_config', 'unzip'].find((name) => spawnSync(name, ['--version']).error);

testUnless(
  lacking
    ? `${lacking} is not on PATH`
    : !process.env['STRONGROOM_PROVIDER_MIRROR'] && 'there is no mirror of providers',
)(
  'a new database goes through saved plans: only its first apply needs the password, and nothing stores it',
  async () => {
    const postgres = await findPostgres();
    if ('sentence' in postgres) throw new Error(postgres.sentence);
    const { root } = new Folder();
    const ca = authority(root).certificate;
    const tls = sign(root, join(root, 'tls'), { names: ['127.0.0.1'], subject: '/CN=database', seconds: 3600 });
    const port = await freePort();
    const aws = await emulatedAccount('444455556666');
    const vault = await startDevVault();
    const read = (path: string) => vault.root.call('GET', path);
    let server: Postgres | undefined;
    try {
      // PostgreSQL runs as another user, who cannot enter the temporary folder of the tests.
      server = await Postgres.start({
        postgres,
        port,
        tls,
        ca,
        folder: dirname(tmpdir()),
        logFile: join(root, 'postgres.log'),
      });
      await server.asOwner('postgres', "CREATE ROLE readers; CREATE ROLE vault SUPERUSER LOGIN PASSWORD :'password';", {
        password: SECRET,
      });
      const project = smallProject({ '.gitignore': 'node_modules\ncdktf.out\n.strongroom\n' })
        .replace(config, 'KvEngine,', 'DatabaseEngine, Duration, KvEngine, PostgresConnection, postgres, SecretSource,')
        .replace(config, 'key.grantRead(till);', database(port, readFileSync(ca, 'utf8')))
        .commit();
      const job = (folder: Folder, password: string | undefined, ...args: readonly string[]) =>
        folder.inside('.', () =>
          runProgram(args, {
            ...awsVariables(aws.url),
            ...vault.variables,
            ...(password !== undefined && { TF_VAR_orders_password: password }),
          }),
        );
      // As on GitHub: the job that plans has no variable, and a missing secret is an empty one.
      const save = (folder: Folder) => job(folder, undefined, 'plan', 'qa', 'tenant-shop', '--save');
      const apply = (folder: Folder, password: string) =>
        job(folder, password, 'apply', 'qa', 'tenant-shop', '--saved', '--yes');
      const succeeds = ({ status, stderr }: Awaited<ReturnType<typeof job>>, expected: number) =>
        expect(status === expected || stderr).toBe(true);

      succeeds(await save(project), 2);
      expect(await apply(project, '')).toMatchObject({
        status: 1,
        stderr: expect.stringMatching(/no value in TF_VAR_orders_password.*Nothing was applied/s),
      });
      expect(JSON.stringify(await vault.root.expect('GET', 'sys/mounts'))).not.toContain('shop');
      succeeds(await apply(project, SECRET), 0);
      expect((await read('shop-database/creds/reader')).status).toBe(200);

      // A new role updates the connection. Vault must keep the password that it has set itself.
      const later = smallProject({ [config]: project.read(config) })
        .replace(config, '// More roles', "database.role('second', users).grantCredentials(till);")
        .commit();
      succeeds(await save(later), 2);
      succeeds(await apply(later, ''), 0);
      expect((await read('shop-database/creds/second')).status).toBe(200);

      const plans = [...aws.objects]
        .filter(([key]) => key.includes('-plans-'))
        .map(([, { body }]) => JSON.parse(String(body)).plans['qa-tenant-shop']);
      const unpacked = plans.map((plan) =>
        execFileSync('sh', ['-c', 'base64 -d > plan.zip && unzip -p plan.zip'], { input: plan, cwd: root }),
      );
      const logs = [project, later].flatMap((folder) => filesAt('/', resolve(folder.root, '.strongroom/logs')));
      const stored = [
        ...[...aws.objects.values()].map(({ body }) => body),
        ...unpacked,
        ...logs.map((file) => readFileSync(file)),
      ];
      expect([plans.length, logs.length > 0]).toEqual([2, true]);
      expect(stored.filter((content) => content.includes(SECRET))).toEqual([]);
      for (const folder of [project, later]) rmSync(folder.root, { recursive: true });
    } finally {
      await Promise.all([aws.stop(), vault.stop(), server?.stop()]);
    }
  },
);

import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { postgres } from '../../../../constructs/vault/engines/databases/postgres-statements';
import type { StatementTemplates } from '../../../../constructs/vault/engines/databases/statements';
import { authority, sign } from '../../../../region/authority';
import type { DatabaseUser } from '../../../../toolkit/dev/servers/database-server';
import { Postgres } from '../../../../toolkit/dev/servers/postgres';
import { testUnless } from '../../../conditions';
import { readRunbook } from '../../../drills/runbook-text';
import { until } from '../../../drills/until';
import { startDevVault, withoutVault } from '../../../servers/dev-vault';
import { freePort } from '../../../servers/port';

/** What `postgres.memberOf('shop_rw')` of 0.2.0 wrote. */
const RELEASED = {
  creation: [
    `CREATE ROLE "{{name}}" WITH LOGIN PASSWORD '{{password}}' VALID UNTIL '{{expiration}}' IN ROLE "shop_rw";`,
  ],
  revocation: [
    `DO $$ BEGIN IF EXISTS (SELECT FROM pg_roles WHERE rolname = '{{name}}') THEN GRANT "{{name}}" TO CURRENT_USER; PERFORM pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '{{name}}'; DROP OWNED BY "{{name}}"; DROP ROLE "{{name}}"; END IF; END $$;`,
  ],
};
const member = postgres.memberOf('shop_rw');
const withHeir = (objectsGoTo: string) => postgres.memberOf('shop_rw', { objectsGoTo });

const printed = (program: string, argument: string) =>
  spawnSync(program, [argument], { encoding: 'utf8' }).stdout?.trim();
const folder = printed('pg_config', '--bindir');

// PostgreSQL 16 changed what CREATEROLE and memberships allow.
describe.each([
  ['the PostgreSQL of this machine', folder ? join(folder, 'postgres') : 'postgres', 'NOINHERIT', 'ADMIN OPTION'],
  ['PostgreSQL 17', 'postgres-17', '', 'ADMIN TRUE, INHERIT FALSE, SET FALSE'],
])('the end of a lease in %s', (_, name, attribute, leastOptions) => {
  const program = printed('which', name);
  const missing = withoutVault || (!program && `${name} is not on PATH`);
  const test = testUnless(missing);
  let vault: Awaited<ReturnType<typeof startDevVault>>;
  let server: Postgres;

  const asOwner = (sql: string) => server.asOwner('postgres', sql);
  const as = (user: DatabaseUser, sql: string) => server.as(user, 'postgres', sql);
  const exists = async ({ username }: DatabaseUser) => (await asOwner(`SELECT to_regrole('"${username}"')`)) !== '';
  const isLockedOut = (user: DatabaseUser) => expect(as(user, 'SELECT 1')).rejects.toThrow('authentication failed');
  const tableOwner = () => asOwner("SELECT tableowner FROM pg_tables WHERE tablename = 'invoices'");
  const STORE =
    "CREATE TABLE invoices (id serial, body oid); INSERT INTO invoices (body) VALUES (lo_from_bytea(0, 'paid'));";
  const READ = "SELECT encode(lo_get(body), 'escape') FROM invoices;";

  /** Opens a session that runs `sql` and stays. `ended` is the message with which it ends. */
  async function openSession(user: DatabaseUser, sql: string) {
    const ended = as(user, `${sql}\nSELECT pg_sleep(20);`).catch((error: Error) => error.message);
    const sleeps = `SELECT 1 FROM pg_stat_activity WHERE usename = '${user.username}' AND wait_event = 'PgSleep'`;
    await until(async () => ((await asOwner(sleeps)) ? {} : 'the session is not open'), 20);
    return { ended };
  }

  beforeAll(async () => {
    if (missing) return;
    vault = await startDevVault();
    const ca = authority(vault.folder).certificate;
    const port = await freePort();
    server = await Postgres.start({
      postgres: { name, command: [realpathSync(program)], version: '', from: 'PATH' },
      port,
      ca,
      tls: sign(vault.folder, join(vault.folder, 'tls'), { names: ['127.0.0.1'], subject: '/CN=db', seconds: 3600 }),
      // PostgreSQL runs as another user, who cannot enter the temporary folder of the tests.
      folder: dirname(tmpdir()),
      logFile: join(vault.folder, 'postgres.log'),
    });
    await asOwner(`
      CREATE ROLE shop_rw; CREATE ROLE shop_owner; CREATE DATABASE archive OWNER shop_rw;
      GRANT CREATE ON SCHEMA public TO shop_rw, shop_owner;
      CREATE ROLE inheriting LOGIN CREATEROLE PASSWORD 'of-the-test';
      GRANT shop_rw, shop_owner TO inheriting WITH ADMIN OPTION;
      CREATE ROLE admin_option_only LOGIN CREATEROLE ${attribute} PASSWORD 'of-the-test';
      GRANT shop_rw, shop_owner TO admin_option_only WITH ${leastOptions};
      CREATE ROLE out_of_reach SUPERUSER;`);
    await vault.root.expect('POST', 'sys/mounts/db', { body: { type: 'database' } });
    for (const username of ['inheriting', 'admin_option_only']) {
      const body = {
        plugin_name: 'postgresql-database-plugin',
        connection_url: `postgresql://{{username}}:{{password}}@127.0.0.1:${port}/postgres?sslmode=require`,
        allowed_roles: ['app'],
        username,
        password: 'of-the-test',
      };
      await vault.root.expect('POST', `db/config/${username}`, { body });
    }
  });
  afterEach(() => asOwner('DROP TABLE IF EXISTS invoices CASCADE'));
  afterAll(async () => {
    await vault?.stop();
    await server?.stop();
  });

  async function writeRole({ creation, revocation }: StatementTemplates, account = 'admin_option_only') {
    const body = { db_name: account, creation_statements: creation, revocation_statements: revocation };
    await vault.root.expect('POST', 'db/roles/app', { body });
  }

  async function issue(statements: StatementTemplates, account?: string) {
    await writeRole(statements, account);
    const { data, lease_id } = await vault.root.expect('GET', 'db/creds/app');
    const revoke = () => vault.root.expect('PUT', 'sys/leases/revoke', { body: { lease_id, sync: true } });
    return { ...(data as DatabaseUser), revoke };
  }

  for (const account of ['inheriting', 'admin_option_only']) {
    for (const [title, issuedWith, statements, owner] of [
      ['a user that 0.2.0 issued', RELEASED, member, 'shop_rw'],
      ['a user with objectsGoTo', withHeir('shop_owner'), withHeir('shop_owner'), 'shop_owner'],
      ['a user that acts as the owner', postgres.actingAs('shop_owner'), postgres.actingAs('shop_owner'), 'shop_owner'],
    ] as const) {
      test(`the account ${account} drops ${title}, ends its session, and leaves its data to the next user`, async () => {
        const user = await issue(issuedWith, account);
        const session = await openSession(user, `${STORE} CREATE TEMPORARY TABLE cart (id int);`);
        await asOwner('CREATE VIEW report AS SELECT * FROM invoices');
        const next = await issue(statements, account);
        await user.revoke();
        expect(await session.ended).toContain('terminating connection');
        expect(await exists(user)).toBe(false);
        expect(await tableOwner()).toBe(owner);
        expect(await as(next, `${READ} INSERT INTO invoices DEFAULT VALUES;`)).toBe('paid');
        expect(await asOwner('SELECT count(*) FROM report')).toBe('2');
      });
    }
  }

  test('a user with a grant by name is locked out, its data is handed on, and no membership is added', async () => {
    const user = await issue(withHeir('shop_owner'));
    const session = await openSession(user, `${STORE} SET ROLE shop_rw;`);
    await asOwner(`CREATE TABLE salaries (); GRANT SELECT ON salaries TO "${user.username}"`);
    const memberships = () => asOwner('SELECT * FROM pg_auth_members ORDER BY 1, 2');
    const before = await memberships();
    await user.revoke();
    await isLockedOut(user);
    expect(await session.ended).toContain('terminating connection');
    expect(await tableOwner()).toBe('shop_owner');
    expect(await memberships()).toBe(before);
  });

  test('a user with data in a second database is locked out, and the runbook finds and drops it', async () => {
    const sqlOf = (part: string) => readRunbook('database').sections.find(({ title }) => title.includes(part))!.sql!;
    const user = await issue(member);
    await server.as(user, 'archive', STORE);
    await user.revoke();
    await isLockedOut(user);
    expect(await asOwner(sqlOf('Find locked-out'))).toMatch(
      new RegExp(`^${user.username}\\|{archive}\\|.*cannot be dropped`, 'm'),
    );
    // A managed server has no superuser.
    const administrator = { username: 'administrator', password: 'of-the-test' };
    await asOwner("CREATE ROLE administrator LOGIN CREATEROLE PASSWORD 'of-the-test' IN ROLE admin_option_only");
    await server.as(
      administrator,
      'archive',
      `\\set user ${user.username}\n\\set heir shop_rw\n${sqlOf('Drop a locked-out')}`,
    );
    expect(await exists(user)).toBe(false);
    expect(await server.as(await issue(member), 'archive', READ)).toBe('paid');
  });

  for (const heir of ['out_of_reach', 'misspelled']) {
    test(`nothing is dropped if objects cannot go to the role ${heir}, except a user that owns nothing`, async () => {
      const [user, idle] = [await issue(withHeir(heir)), await issue(withHeir(heir))];
      await as(user, STORE);
      await Promise.all([user.revoke(), idle.revoke()]);
      await isLockedOut(user);
      expect(await tableOwner()).toBe(user.username);
      expect(await asOwner(READ)).toBe('paid');
      expect(await exists(idle)).toBe(false);
    });
  }

  test('a locked table fails the revocation, but the user is locked out, and a retry drops it', async () => {
    const [user, reader] = [await issue(member), await issue(member)];
    await as(user, `${STORE} GRANT SELECT ON invoices TO shop_rw;`);
    await openSession(reader, 'BEGIN; SELECT FROM invoices;');
    await expect(user.revoke()).rejects.toThrow('lock timeout');
    await isLockedOut(user);
    await reader.revoke();
    await user.revoke();
    expect(await exists(user)).toBe(false);
    expect(await asOwner(READ)).toBe('paid');
  });

  test('an open transaction that changes the user does not prevent the revocation', async () => {
    const user = await issue(member);
    await openSession(user, "BEGIN; ALTER ROLE CURRENT_USER PASSWORD 'another';");
    await user.revoke();
    expect(await exists(user)).toBe(false);
  });

  test('the lease of a user that was dropped by hand ends', async () => {
    const user = await issue(member);
    await asOwner(`DROP ROLE "${user.username}"`);
    await expect(user.revoke().then(() => 'revoked')).resolves.toBe('revoked');
  });
});

import type { VaultClient } from '../../toolkit/clients/vault';
import type { Drill, Observed } from './drill';
import { withTokens } from './persona-token';
import { Runbook } from './runbook';
import { type TenantDatabase, withTenantDatabase } from './tenant-database';
import { until } from './until';
import type { World } from './world';

const ROLE = 'milk-tracker-readwrite';
const READERS = ['admin', 'smart-dairy-devops'] as const;

export const runbookDatabase: Drill = {
  name: 'runbook-database',
  steps:
    'Follow the runbook for a database that returns no credentials: network down, wrong password, group roles missing, role not allowed by the connection.',
  expected: 'The answers of Vault identify each cause, and the steps of the runbook fix it.',
  run: (world) =>
    withTenantDatabase(world, 'smart-dairy', 'milk-tracker-prod', async (database) =>
      withTokens(world, READERS, (tokens) => fails(world, database, tokens)),
    ),
};

async function fails(
  world: World,
  database: TenantDatabase,
  tokens: Readonly<Record<(typeof READERS)[number], string>>,
): Promise<Observed> {
  const { server, gate } = database;
  const root = await world.vault();
  const runbook = await Runbook.open(world, 'database');
  const left = () => server.asOwner('postgres', "SELECT count(*) FROM pg_roles WHERE rolname LIKE 'v-%'");
  const issue = () =>
    withTokens(world, ['milk-tracker-prod'], async (own) => {
      const typed = await runbook.run('Request credentials', own['milk-tracker-prod']);
      await until(async () => ((await left()) === '0' ? {} : 'the user that was made by hand is left'), 10);
      return typed;
    });
  const well = async () => (await issue()).prints('"lease_duration": 3600');
  await well();

  gate.close();
  (await issue()).prints('connection refused');
  await gate.open();
  await well();

  const { sql, password } = { sql: runbook.sql('Reset the password'), password: 'by-whoever-owns-it' };
  await server.asOwner('postgres', sql, { password: 'by-mistake' });
  // Vault's sessions outlive a change of the password, until the database is restarted.
  await server.asOwner(
    'postgres',
    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'vault_admin';",
  );
  (await issue()).prints('password authentication failed for user "vault_admin"');
  await server.asOwner('postgres', sql, { password });
  await database.sendPassword(password);
  await well();

  await server.asOwner('postgres', 'ALTER ROLE milk_tracker_app RENAME TO lost;');
  (await issue()).prints('role "milk_tracker_app" does not exist');
  await server.asOwner('postgres', 'ALTER ROLE lost RENAME TO milk_tracker_app;');
  await well();

  await allow(root, ['milk-tracker-readonly']);
  (await issue()).prints('is not an allowed role');
  await allow(root, [ROLE, 'milk-tracker-readonly']);
  await well();

  for (const reader of READERS) {
    (await runbook.run('Check the configuration', tokens[reader])).prints(
      `"${ROLE}"`,
      'allowed_roles',
      '"db_name": "milk-tracker-prod"',
      'sslmode=verify-full',
      'IN ROLE \\"milk_tracker_app\\"',
    );
  }
  (await runbook.run('maximum TTL', tokens.admin)).prints('"max_lease_ttl": 86400');
  await server.asOwner('postgres', 'CREATE ROLE "v-locked-out" NOLOGIN;');
  const [user = ''] = (await server.asOwner('postgres', runbook.sql('Find locked-out'))).split('|');
  await server.asOwner('postgres', runbook.sql('Drop a locked-out'), { user, heir: 'milk_tracker_app' });
  if ((await left()) !== '0') throw new Error('the locked-out user is left');
  (await runbook.run('Done', tokens.admin)).prints('{"lease_count":0}');
  return {
    happened: `All four causes were identified and fixed. No database user was left over. ${runbook.summary()}`,
  };
}

async function allow(root: VaultClient, allowed_roles: readonly string[]): Promise<void> {
  await root.expect('POST', 'smart-dairy/db/config/milk-tracker-prod', {
    body: { allowed_roles, verify_connection: false },
  });
}

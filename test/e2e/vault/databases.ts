import type { ListrTask } from 'listr2';
import { isRefused } from '../issued';
import type { Results } from '../results';
import type { StacksRun } from './stacks-run';

/** What is true of every connection, whoever's it is. */
export function databases(run: StacksRun, results: Results): ListrTask[] {
  return [
    results.check("the first password of every account of Vault's no longer works", async () => {
      const { connections, postgres, redis } = run.databases;
      for (const connection of connections) {
        const first = run.databases.firstUser(connection);
        const answer =
          connection.kind === 'redis' ? redis.as(first, 'PING') : postgres.as(first, connection.database, 'SELECT 1;');
        await isRefused(answer, `the first password of ${connection.name}`);
      }
      return connections.map(({ name }) => name).join(', ');
    }),
    results.check(
      "no account of Vault's in PostgreSQL is a superuser, makes databases or passes row security",
      async () => {
        const { connections, postgres } = run.databases;
        const accounts = connections.flatMap(({ kind, username }) => (kind === 'postgresql' ? username : []));
        for (const username of accounts) {
          const sql = `SELECT rolsuper OR rolcreatedb OR rolreplication OR rolbypassrls FROM pg_roles WHERE rolname = '${username}';`;
          const may = await postgres.asOwner('postgres', sql);
          if (may !== 'f') throw new Error(`${username} may more than make users: ${may}`);
        }
        return accounts.join(', ');
      },
    ),
  ];
}

import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import type { LocalDatabase } from '../../../constructs/vault/internal/kinds/local';
import type { Connection } from '../local/connections';
import { onFreePort } from './loopback';
import { findPostgres, Postgres } from './postgres';
import { findRedis, Redis } from './redis';

interface Running {
  readonly server: Postgres | Redis;
  readonly port: number;
}

/** A server for each connection, because the users of different real servers can have the same name. */
export class Databases {
  /** Password of Vault's accounts, until Vault rotates them. */
  readonly firstPassword = randomBytes(24).toString('hex');
  private readonly running = new Map<string, Promise<Running | undefined>>();
  private readonly prepared = new Map<string, Connection>();

  constructor(private readonly logFolder: string) {}

  /** Starts and prepares the servers that are installed. A second call adds what is new. @returns them by connection */
  async provide(connections: readonly Connection[]): Promise<ReadonlyMap<string, LocalDatabase>> {
    const provided = connections.map(async (connection) => {
      const { id, kind, database, username } = connection;
      const key = `${kind} ${id}`;
      if (!this.running.has(key)) this.running.set(key, this.start(kind));
      const running = await this.running.get(key);
      if (!running) return [];
      await this.prepare(running.server, connection, this.prepared.get(key));
      this.prepared.set(key, connection);
      return [[id, { kind, database, username, port: running.port }] as const];
    });
    return new Map((await Promise.all(provided)).flat());
  }

  async stop(): Promise<void> {
    await Promise.allSettled([...this.running.values()].map(async (running) => (await running)?.server.stop()));
  }

  private async start(kind: Connection['kind']): Promise<Running | undefined> {
    const tool = await (kind === 'redis' ? findRedis() : findPostgres());
    if ('sentence' in tool) return undefined;
    return onFreePort(async (port) => {
      const options = { port, logFile: join(this.logFolder, `${kind}-${port}.log`) };
      const starting =
        kind === 'redis' ? Redis.start({ ...options, redis: tool }) : Postgres.start({ ...options, postgres: tool });
      return { server: await starting, port };
    });
  }

  private async prepare(server: Postgres | Redis, connection: Connection, before?: Connection): Promise<void> {
    const { username, passwordVersion, users } = connection;
    const password = this.firstPassword;
    const getsPassword = before?.username !== username || before.passwordVersion !== passwordVersion;
    if (server instanceof Postgres) {
      const login = getsPassword ? `ALTER ROLE "${username}" PASSWORD :'password';` : '';
      await server.asOwner('postgres', `${preparation(connection)}\n${login}`, { password });
      return;
    }
    if (getsPassword) await server.createUser({ username, password }, '~* &* +@all');
    for (const user of users.filter((name) => !before?.users.includes(name)))
      await server.createUser({ username: user, password }, '~* +@read +@write +@connection -@dangerous');
  }
}

/** An empty database in which every user can create tables. Vault is no superuser, so its statements cannot reach another server. */
function preparation({ database, username, users, groups }: Connection): string {
  const role = (name: string, options: string): string =>
    `SELECT 'CREATE ROLE "${name}" ${options}' WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = '${name}') \\gexec`;
  const managed = [...users, ...groups].filter((name) => name !== username);
  return [
    role(username, 'LOGIN CREATEROLE'),
    ...managed.map((name) => role(name, users.includes(name) ? 'LOGIN' : 'NOLOGIN')),
    ...managed.map((name) => `GRANT "${name}" TO "${username}" WITH ADMIN OPTION;`),
    `SELECT 'CREATE DATABASE "${database}" OWNER "${username}"' WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = '${database}') \\gexec`,
    `\\connect "${database}"`,
    'SET log_statement = none; GRANT ALL ON SCHEMA public TO PUBLIC;',
  ].join('\n');
}

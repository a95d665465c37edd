import { randomBytes, randomInt } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { databasePorts } from '../../../constructs/vault/engines/databases/address';
import type { KeyPair } from '../../../region/authority';
import { findMariadb } from '../../../region/tools';
import type { DatabaseUser } from '../../../toolkit/dev/servers/database-server';
import { findPostgres, Postgres } from '../../../toolkit/dev/servers/postgres';
import { findRedis, Redis } from '../../../toolkit/dev/servers/redis';
import { Mariadb } from '../../e2e/region/mariadb';
import { Skip } from '../../e2e/results';
import { freePort } from '../../servers/port';
import type { Server } from './addresses';

/** An address of the loopback network that other programs hardly use, so that the usual ports are free. */
export const databaseHost = `127.${randomInt(100, 250)}.${randomInt(1, 250)}.${randomInt(1, 250)}`;

interface Database {
  /** Creates administrators, or resets their passwords. */
  setPasswords(users: readonly string[]): Promise<unknown>;
  logIn(user: DatabaseUser): Promise<unknown>;
  stop(): Promise<void>;
}

/** The database servers that this machine has. */
export class Databases {
  /** First password of every account of Vault. */
  readonly password = randomBytes(16).toString('hex');
  readonly ports: Record<Server, number[]> = { PostgreSQL: [], MariaDB: [], Redis: [] };
  /** Why a server does not run. */
  readonly missing = new Map<string, string>([
    ['Azure', 'Vault looks up the roles in Azure, and no emulator has them'],
    ['MongoDB', 'this test starts no MongoDB'],
  ]);
  readonly servers = new Map<Server, Database>();
  private readonly forwarders: { close(): unknown }[] = [];

  /** @throws Skip without PostgreSQL. */
  async start(tls: KeyPair, ca: string, folder: string): Promise<void> {
    const [postgres, redis, mariadb] = await Promise.all([findPostgres(), findRedis(), findMariadb()]);
    if ('sentence' in postgres) throw new Skip(postgres.sentence);
    const { password } = this;
    const options = async (server: Server, usual: number) => {
      const port = await freePort();
      this.ports[server] = [await freePort(), await freePort()];
      for (const from of [usual, ...this.ports[server]]) await this.forward(from, port);
      return { port, tls, ca, logFile: join(folder, `${server}.log`) };
    };

    const pg = await Postgres.start({ ...(await options('PostgreSQL', databasePorts.postgresql)), postgres });
    const role = (user: string) =>
      `DO $$ BEGIN CREATE ROLE "${user}" LOGIN SUPERUSER; EXCEPTION WHEN duplicate_object THEN END $$; ALTER ROLE "${user}" PASSWORD :'password';`;
    this.servers.set('PostgreSQL', {
      setPasswords: (users) => pg.asOwner('postgres', users.map(role).join('\n'), { password }),
      logIn: (user) => pg.as(user, 'postgres', 'SELECT 1;'),
      stop: () => pg.stop(),
    });
    await pg.asOwner(
      'postgres',
      'CREATE ROLE app; CREATE DATABASE archive; CREATE DATABASE parcels; CREATE ROLE parcels_rw;',
    );

    if ('sentence' in redis) this.missing.set('Redis', redis.sentence);
    else {
      const server = await Redis.start({ ...(await options('Redis', databasePorts.redis)), redis });
      this.servers.set('Redis', {
        setPasswords: (users) =>
          Promise.all(users.map((username) => server.createUser({ username, password }, '~* +@all'))),
        logIn: (user) => server.as(user, 'PING'),
        stop: () => server.stop(),
      });
    }

    if ('sentence' in mariadb) this.missing.set('MariaDB', mariadb.sentence);
    else {
      const server = await Mariadb.start({ ...(await options('MariaDB', databasePorts.mysql)), mariadb });
      const user = (name: string) =>
        `CREATE OR REPLACE USER '${name}'@'%' IDENTIFIED BY '${password}'; GRANT ALL ON *.* TO '${name}'@'%' WITH GRANT OPTION;`;
      this.servers.set('MariaDB', {
        setPasswords: (users) => server.asOwner(users.map(user).join('\n')),
        logIn: (user) => server.as(user, 'information_schema', 'SELECT 1;'),
        stop: () => server.stop(),
      });
      await server.asOwner("CREATE DATABASE app; DELETE FROM mysql.global_priv WHERE User = ''; FLUSH PRIVILEGES;");
    }
  }

  async stop(): Promise<void> {
    for (const forwarder of this.forwarders) forwarder.close();
    await Promise.all([...this.servers.values()].map((server) => server.stop()));
  }

  private async forward(from: number, to: number): Promise<void> {
    const forwarder = createServer((client) => pipeline(client, connect(to, '127.0.0.1'), client, () => {}));
    this.forwarders.push(forwarder);
    await once(forwarder.listen(from, databaseHost), 'listening');
  }
}

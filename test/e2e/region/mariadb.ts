import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Child } from '../../../toolkit/clients/process';
import {
  ask,
  type DatabaseServerOptions,
  type DatabaseUser,
  serverFolder,
  unprivileged,
} from '../../../toolkit/dev/servers/database-server';
import type { Tool } from '../../../toolkit/toolchain/tool';

/** A MariaDB that requires TLS. Its root logs in through a socket that only this user can reach. */
export class Mariadb {
  private constructor(
    private readonly options: DatabaseServerOptions,
    private readonly folder: string,
    private readonly child: Child,
  ) {}

  static async start(options: DatabaseServerOptions & { readonly mariadb: Tool }): Promise<Mariadb> {
    const { host = '127.0.0.1', port, logFile, mariadb } = options;
    const account = await unprivileged();
    const folder = serverFolder('mariadb', options, account);
    const data = `--datadir=${join(folder, 'data')}`;
    // At its start, a server deletes the temporary tables in this folder, also those of other servers.
    const temporary = `--tmpdir=${folder}`;
    const init = ['--no-defaults', data, temporary, '--auth-root-authentication-method=normal', '--skip-test-db'];
    await promisify(execFile)('mariadb-install-db', init, { cwd: folder, ...account });
    const settings = {
      port,
      'bind-address': host,
      socket: join(folder, 'socket'),
      'ssl-ca': join(folder, 'ca.crt'),
      'ssl-cert': join(folder, 'tls.crt'),
      'ssl-key': join(folder, 'tls.key'),
    };
    const flags = Object.entries(settings).map(([name, value]) => `--${name}=${value}`);
    const command = [...mariadb.command, '--no-defaults', data, temporary, ...flags] as const;
    const child = new Child({ name: 'MariaDB', command, env: process.env, cwd: folder, logFile, ...account });
    const server = new Mariadb(options, folder, child);
    await child.untilReady(async () => (await server.asOwner('SELECT 1;')) === '1');
    return server;
  }

  asOwner(sql: string): Promise<string> {
    return ask([...client, '--user=root', `--socket=${join(this.folder, 'socket')}`], {}, sql);
  }

  /** Runs SQL as a client over TLS, which checks the name of the server. */
  as({ username, password }: DatabaseUser, database: string, sql: string): Promise<string> {
    const tls = [`--ssl-ca=${join(this.folder, 'ca.crt')}`, '--ssl-verify-server-cert'];
    const { host = '127.0.0.1', port } = this.options;
    const address = [`--host=${host}`, `--port=${port}`, `--user=${username}`, database];
    return ask([...client, ...tls, ...address], { MYSQL_PWD: password }, sql);
  }

  stop(): Promise<void> {
    return this.child.stop();
  }
}

const client = ['mariadb', '--no-defaults', '--batch', '--skip-column-names'];

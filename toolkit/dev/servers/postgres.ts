import { execFile } from 'node:child_process';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { Child } from '../../clients/process';
import { findSystemTool } from '../../toolchain/system-tool';
import type { MissingTool, Tool } from '../../toolchain/tool';
import {
  ask,
  type DatabaseServerOptions,
  type DatabaseUser,
  serverFolder,
  serverVariables,
  unprivileged,
} from './database-server';

/**
 * A PostgreSQL that requires a password, and TLS if it has a certificate. Its superuser logs in through a socket that only this user can reach.
 *
 * It logs every statement, so that a search of the log finds passwords that were sent in clear text.
 */
export class Postgres {
  private constructor(
    private readonly options: DatabaseServerOptions & { readonly postgres: Tool },
    private readonly folder: string,
    private readonly child: Child,
  ) {}

  static async start(options: DatabaseServerOptions & { readonly postgres: Tool }): Promise<Postgres> {
    const { tls, logFile, postgres } = options;
    const account = await unprivileged();
    const folder = serverFolder('postgres', options, account);
    const data = join(folder, 'data');
    const init = ['-D', data, '-U', 'postgres', '-E', 'UTF8', '--no-sync', '--auth=trust'];
    await promisify(execFile)(join(dirname(postgres.command[0]), 'initdb'), init, {
      env: serverVariables(),
      cwd: folder,
      ...account,
    });
    appendFileSync(join(data, 'postgresql.conf'), configuration(folder, options));
    writeFileSync(
      join(data, 'pg_hba.conf'),
      `local all postgres trust\n${tls ? 'hostssl' : 'host'} all all all scram-sha-256\n`,
    );
    const command = [...postgres.command, '-D', data] as const;
    const child = new Child({ name: 'PostgreSQL', command, env: serverVariables(), cwd: folder, logFile, ...account });
    await child.untilReady(async () => readFileSync(logFile, 'utf8').includes('ready to accept connections'));
    return new Postgres(options, folder, child);
  }

  /** @param variables Variables of psql, used as `:'name'`. Statements with variables are not logged. */
  async asOwner(database: string, sql: string, variables: Readonly<Record<string, string>> = {}): Promise<string> {
    const secret = Object.keys(variables).length > 0;
    const input = [
      ...(secret ? ['SET log_statement = none; SET log_min_error_statement = panic;'] : []),
      ...Object.entries(variables).map(([name, value]) => `\\set ${name} '${value}'`),
      sql,
    ].join('\n');
    return this.psql(`host=${this.folder} dbname=${database} user=postgres`, {}, input);
  }

  /** Runs SQL as a client over TLS, which checks the name of the server. */
  async as({ username, password }: DatabaseUser, database: string, sql: string): Promise<string> {
    const tls = `sslmode=verify-full sslrootcert=${join(this.folder, 'ca.crt')}`;
    const address = `host=${this.options.host ?? '127.0.0.1'} dbname=${database} user=${username} ${tls}`;
    return this.psql(address, { PGPASSWORD: password }, sql);
  }

  stop(): Promise<void> {
    return this.child.stop();
  }

  private psql(address: string, env: NodeJS.ProcessEnv, input: string): Promise<string> {
    const { port, postgres } = this.options;
    const psql = join(dirname(postgres.command[0]), 'psql');
    const options = ['-X', '-qAt', '-v', 'ON_ERROR_STOP=1', '-d', `${address} port=${port}`];
    return ask([psql, ...options], env, input);
  }
}

function configuration(folder: string, { host = '127.0.0.1', port, tls }: DatabaseServerOptions): string {
  const settings = {
    listen_addresses: host,
    port,
    unix_socket_directories: folder,
    ssl: tls ? 'on' : 'off',
    ssl_cert_file: join(folder, 'tls.crt'),
    ssl_key_file: join(folder, 'tls.key'),
    password_encryption: 'scram-sha-256',
    log_statement: 'all',
    log_line_prefix: '%u@%d ',
    fsync: 'off',
  };
  return Object.entries(settings)
    .map(([name, value]) => `${name} = '${value}'\n`)
    .join('');
}

export function findPostgres(): Promise<Tool | MissingTool> {
  return findSystemTool({
    name: 'postgres',
    beside: ['initdb', 'psql'],
    folders: ['/usr/lib/postgresql/*/bin'],
    without: 'no PostgreSQL is started',
  });
}

import { createHash, randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Child } from '../../clients/process';
import { findSystemTool } from '../../toolchain/system-tool';
import type { MissingTool, Tool } from '../../toolchain/tool';
import { ask, type DatabaseServerOptions, type DatabaseUser, serverFolder, serverVariables } from './database-server';

/** Name of the administrator, and of the file with the password. */
const OWNER = 'owner';

/** A Redis that requires TLS if it has a certificate, and keeps no data on disk. */
export class Redis {
  private constructor(
    private readonly options: DatabaseServerOptions,
    private readonly folder: string,
    private readonly child: Child,
  ) {}

  static async start(options: DatabaseServerOptions & { readonly redis: Tool }): Promise<Redis> {
    const { host = '127.0.0.1', port, tls, logFile, redis } = options;
    const folder = serverFolder('redis', options, undefined);
    const password = randomBytes(24).toString('hex');
    writeFileSync(join(folder, OWNER), password, { mode: 0o600 });
    const settings = [`bind ${host}`, `port ${tls ? 0 : port}`, `dir ${folder}`];
    const file = (name: string) => join(folder, name);
    const withTls = [
      `tls-port ${port}`,
      'tls-auth-clients no',
      `tls-cert-file ${file('tls.crt')}`,
      `tls-key-file ${file('tls.key')}`,
      `tls-ca-cert-file ${file('ca.crt')}`,
    ];
    const nothingKept = ['save ""', 'appendonly no'];
    const users = ['user default off', `user ${OWNER} on ${hashed(password)} ~* &* +@all`];
    const config = file('redis.conf');
    writeFileSync(config, [...settings, ...(tls ? withTls : []), ...nothingKept, ...users, ''].join('\n'), {
      mode: 0o600,
    });
    const command = [...redis.command, config] as const;
    const child = new Child({ name: 'Redis', command, env: serverVariables(), cwd: folder, logFile });
    const server = new Redis(options, folder, child);
    await child.untilReady(async () => (await server.asOwner('PING')) === 'PONG');
    return server;
  }

  /** @param rules Rules for `ACL SETUSER`. */
  async createUser({ username, password }: DatabaseUser, rules: string): Promise<void> {
    await this.asOwner('ACL', 'SETUSER', username, 'on', hashed(password), ...rules.split(' '));
  }

  private asOwner(...command: readonly string[]): Promise<string> {
    return this.as({ username: OWNER, password: readFileSync(join(this.folder, OWNER), 'utf8') }, ...command);
  }

  /** Runs a command as a client. @throws Error with the answer of Redis if it refuses the command. */
  async as({ username, password }: DatabaseUser, ...command: readonly string[]): Promise<string> {
    const { host = '127.0.0.1', port, tls } = this.options;
    const address = [
      '-h',
      host,
      '-p',
      String(port),
      ...(tls ? ['--tls', '--cacert', join(this.folder, 'ca.crt')] : []),
    ];
    const client = ['redis-cli', ...address, '--user', username, '--no-auth-warning', '-e', ...command];
    return ask(client, { REDISCLI_AUTH: password });
  }

  stop(): Promise<void> {
    return this.child.stop();
  }
}

/** A hashed password for `ACL SETUSER`, whose arguments are in the list of processes. */
function hashed(password: string): string {
  return `#${createHash('sha256').update(password).digest('hex')}`;
}

export function findRedis(): Promise<Tool | MissingTool> {
  return findSystemTool({ name: 'redis-server', without: 'no Redis is started' });
}

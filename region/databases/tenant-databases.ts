import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../../constructs/user-error';
import { inProject } from '../../synth/load-project';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { type Block, blocks } from '../../synth/terraform-json';
import type { DatabaseServerOptions, DatabaseUser } from '../../toolkit/dev/servers/database-server';
import { Postgres } from '../../toolkit/dev/servers/postgres';
import { Redis } from '../../toolkit/dev/servers/redis';
import type { Tool } from '../../toolkit/toolchain/tool';

/** A connection of Vault to a database of a tenant. */
export interface Connection {
  readonly stack: SynthesizedStack;
  readonly name: string;
  readonly kind: 'postgresql' | 'redis';
  readonly host: string;
  readonly database: string;
  /** Vault's account. */
  readonly username: string;
  /** Terraform variable with the first password of this account. */
  readonly variable: string;
}

export function connectionsOf(stack: SynthesizedStack): readonly Connection[] {
  return stack.resources('vault_database_secret_backend_connection').map(({ config }) => {
    const kind = config['redis'] ? 'redis' : 'postgresql';
    const [settings] = blocks(config[kind]) as [Block];
    const [, host, database = ''] = /@([^:]+):\d+\/([\w-]+)\?/.exec(String(settings['connection_url'])) ?? [];
    return {
      stack,
      name: String(config['name']),
      kind,
      host: host ?? String(settings['host']),
      database,
      username: String(settings['username']),
      variable: /var\.(\w+)/.exec(String(settings['password_wo'] ?? settings['password']))![1]!,
    };
  });
}

/** Path of a file in which the owner of a tenant prepares its databases, from the root of the project. */
function ownersFile({ part }: SynthesizedStack, extension: 'sql' | 'acl'): string {
  return `tenants/databases/${part.replace('tenant-', '')}.${extension}`;
}

/** Rules for the Redis users whose passwords Vault rotates. Without a file of the tenant, they can use all keys. */
function redisRules(stack: SynthesizedStack): string {
  const file = inProject(ownersFile(stack, 'acl'));
  if (!existsSync(file)) return '~* +@read +@write +@connection -@dangerous';
  return readFileSync(file, 'utf8').trim().replace(/\s+/g, ' ');
}

/** Creates a database as its owner would, with Vault's account. @throws UserError if the tenant has no script for it. */
export async function prepareDatabase(postgres: Postgres, { stack, name, database }: Connection, password: string) {
  const path = ownersFile(stack, 'sql');
  const script = inProject(path);
  if (!existsSync(script)) throw new UserError(`${stack.name} needs the database ${database}. Create it in ${path}.`);
  await postgres.asOwner('postgres', `CREATE DATABASE "${database}";`);
  const stage = name.split('-').at(-1)!;
  const variables = { stage, suffix: stage === 'prod' ? '' : `_${stage}`, vault_password: password };
  await postgres.asOwner(database, readFileSync(script, 'utf8'), variables);
}

interface Options extends Pick<DatabaseServerOptions, 'tls' | 'ca' | 'folder'> {
  readonly logFolder: string;
  /** Ports on loopback. @default - the addresses that the stacks name */
  readonly ports?: Readonly<Record<Connection['kind'], number>>;
}

/** Servers with the databases of all tenants, as their owners prepare them. */
export class TenantDatabases {
  private constructor(
    readonly postgres: Postgres,
    readonly redis: Redis,
    readonly connections: readonly Connection[],
    private readonly passwords: ReadonlyMap<string, string>,
  ) {}

  static async start(
    stacks: readonly SynthesizedStack[],
    programs: Readonly<Record<'postgres' | 'redis', Tool>>,
    options: Options,
  ): Promise<TenantDatabases> {
    const connections = stacks.flatMap(connectionsOf);
    const optionsOf = (kind: Connection['kind'], port: number) => {
      const host = connections.find((connection) => connection.kind === kind)?.host ?? '127.0.0.1';
      const address = options.ports ? { port: options.ports[kind] } : { host, port };
      return { ...options, ...address, logFile: join(options.logFolder, `${kind}.log`) };
    };
    const databases = new TenantDatabases(
      await Postgres.start({ ...programs, ...optionsOf('postgresql', 5432) }),
      await Redis.start({ ...programs, ...optionsOf('redis', 6379) }),
      connections,
      new Map(connections.map(({ variable }) => [variable, randomBytes(24).toString('hex')])),
    );
    for (const connection of connections) await databases.prepare(connection);
    return databases;
  }

  /** Vault's account as it was before Vault changed the password. */
  firstUser({ username, variable }: Connection): DatabaseUser {
    return { username, password: this.passwords.get(variable)! };
  }

  /** First passwords, for Terraform. */
  get variables(): NodeJS.ProcessEnv {
    return Object.fromEntries([...this.passwords].map(([name, value]) => [`TF_VAR_${name}`, value]));
  }

  private async prepare(connection: Connection): Promise<void> {
    const vault = this.firstUser(connection);
    if (connection.kind === 'postgresql') return prepareDatabase(this.postgres, connection, vault.password);
    await this.redis.createUser(vault, '~* &* +@all');
    for (const { config } of connection.stack.resources('vault_database_secret_backend_static_role')) {
      if (config['db_name'] !== connection.name) continue;
      const user = { username: String(config['username']), password: randomBytes(24).toString('hex') };
      await this.redis.createUser(user, redisRules(connection.stack));
    }
  }
}

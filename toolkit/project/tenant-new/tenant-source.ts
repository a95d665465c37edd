import { shown } from '../../../constructs/explain';
import { UserError } from '../../../constructs/user-error';
import { camelCase, isFreeIdentifier } from '../source-text';

/** Databases that a new tenant can begin with. */
export const databaseKinds = {
  postgres: {
    connection: 'PostgresConnection',
    port: 5432,
    statements: (sqlName: string) => `memberOf('${sqlName}_rw')`,
  },
  mysql: { connection: 'MysqlConnection', port: 3306, statements: (sqlName: string) => `readWrite('${sqlName}')` },
} as const;

export type DatabaseKind = keyof typeof databaseKinds;

/** Names that the file of a tenant or the index of tenants imports. */
const imported =
  /^(Construct|Duration|GroupPolicy|Mount|Principal|Record|Readonly|SecretSource|Tenant|UserError|Workload)$|(Auth|BackendRole|Engine|Connection|Login|Props)$/;

/** @throws UserError if a new tenant cannot have this name. It also names a namespace, a mount and a database. */
export function checkTenantName(name: string): void {
  if (!/^[a-z][a-z\d]*(-[a-z\d]+)*$/.test(name) || name.length > 24) {
    throw new UserError(
      `tenant: ${shown(name)} is not a name for a tenant. Use at most 24 lower-case letters, digits and single hyphens, for example billing.`,
    );
  }
  if (name === 'index' || name in Object.prototype)
    throw new UserError(`tenant: '${name}' is a reserved word. Use another name.`);
}

/** Returns `SmartDairy` for `smart-dairy`. */
export function classOf(name: string): string {
  const plain = camelCase(`-${name}`);
  return isFreeIdentifier(plain) && !imported.test(plain) ? plain : `${plain}Tenant`;
}

/** Returns the file of a tenant with a secret, a workload that gets it, and optionally a database. */
export function tenantSource(name: string, database?: DatabaseKind): string {
  const forDatabase = database
    ? [
        'DatabaseEngine',
        'Duration',
        databaseKinds[database].connection,
        database,
        'SecretSource',
        'type TenantProps',
        'UserError',
      ]
    : [];
  const plain = (item: string) => item.replace('type ', '');
  const names = ['asked', 'GroupPolicy', 'KvEngine', 'Principal', 'Workload', ...forDatabase].sort(
    (a, b) => compare(plain(a)[0]!.toLowerCase(), plain(b)[0]!.toLowerCase()) || compare(plain(a), plain(b)),
  );
  return `import { Construct } from 'constructs';
import {${database ? `\n  ${names.join(',\n  ')},\n` : ` ${names.join(', ')} `}} from 'strongroom';

/** Secrets of ${name}, and who can use them. */
export class ${classOf(name)} extends Construct {
  constructor(scope: Construct${database ? ', { environment, databases }: TenantProps' : ''}) {
    super(scope, '${name}');
    const app = new Workload(this, '${name}-app', {
      namespace: '${name}',
      serviceAccount: 'app',
    });

    // The pods of the Deployment \`app\` get the Kubernetes Secret \`api\`. Its value comes from \`npx strongroom seed\`.
    const kv = new KvEngine(this, 'kv', { path: '${name}/kv' });
    const api = kv.secret('api', { fields: { api_key: asked } });
    api.deliver(app, { as: 'api', onChange: 'restart' });

    // Operators can write the values, but not read them.
    const seed = new Principal(this, '${name}-seed');
    kv.grantSeed(seed);
    new GroupPolicy(seed, { group: 'operator' });
${database ? databaseSource(name, database) : ''}  }
}
`;
}

function compare(a: string, b: string): number {
  return a < b ? -1 : Number(a > b);
}

function databaseSource(name: string, kind: DatabaseKind): string {
  const { connection, statements } = databaseKinds[kind];
  const sqlName = name.replaceAll('-', '_');
  return `
    // Each pod gets a database user of its own from Vault.
    const address = databases['${name}-db'];
    if (!address) throw new UserError(\`\${environment}: databases: '${name}-db' is missing. Add its host.\`);
    const engine = new DatabaseEngine(this, 'databases', {
      path: '${name}/database',
      maxTtl: Duration.hours(24),
    });
    const database = new ${connection}(engine, '${name}-db', {
      ...address,${kind === 'postgres' ? `\n      database: '${sqlName}',` : ''}
      username: 'vault',
      // For the first apply, set TF_VAR_${sqlName}_db_password. Vault changes the password at once.
      bootstrapPassword: new SecretSource(this, '${sqlName}_db_password', {
        description: 'First password of the database user vault',
      }),
    });
    const users = { statements: ${kind}.${statements(sqlName)}, ttl: Duration.hours(1) };
    database.role('${name}-app', users).grantCredentials(app);
`;
}

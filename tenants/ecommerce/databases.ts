import { Construct } from 'constructs';
import {
  type DatabaseAddress,
  DatabaseEngine,
  type DatabaseRole,
  type DatabaseStaticRole,
  Duration,
  PostgresConnection,
  postgres,
  RedisConnection,
  SecretSource,
  ThrowAwayPassword,
} from 'strongroom';

const USUAL = { ttl: Duration.hours(1), maxTtl: Duration.hours(24) };

/**
 * The databases of the shop.
 *
 * Users are members of group roles. The owner of the tables creates these roles, with default privileges for later tables.
 */
export class EcommerceDatabases extends Construct {
  readonly readonly: DatabaseRole<'postgresql'>;
  readonly readwrite: DatabaseRole<'postgresql'>;
  readonly admin: DatabaseRole<'postgresql'>;
  private readonly engine: DatabaseEngine;

  constructor(
    scope: Construct,
    readonly address: DatabaseAddress = { host: 'postgres.ecommerce.svc.cluster.local' },
  ) {
    super(scope, 'databases');
    this.engine = new DatabaseEngine(this, 'engine', { path: 'ecommerce-db', maxTtl: Duration.hours(24) });
    const shop = this.connect('ecommerce-db', address, 'ecommerce', 'vault-admin');
    this.readonly = shop.role('ecommerce-readonly', { statements: postgres.memberOf('ecommerce_ro'), ...USUAL });
    this.readwrite = shop.role('ecommerce-readwrite', { statements: postgres.memberOf('ecommerce_rw'), ...USUAL });
    this.admin = shop.role('ecommerce-admin', {
      statements: postgres.actingAs('ecommerce_owner'),
      ttl: Duration.minutes(15),
      maxTtl: Duration.hours(1),
    });
  }

  /** The data warehouse. The requirements do not name its kind; PostgreSQL is an assumption. */
  warehouse(address: DatabaseAddress): DatabaseRole<'postgresql'> {
    const warehouse = this.connect('ecommerce-warehouse', address, 'warehouse', 'vault-warehouse');
    return warehouse.role('ecommerce-analytics', { statements: postgres.memberOf('warehouse_ro'), ...USUAL });
  }

  /** The stock in Redis, with one static user. */
  stock(address: DatabaseAddress): DatabaseStaticRole {
    const redis = new RedisConnection(this.engine, 'ecommerce-redis', {
      ...address,
      username: 'vault-admin',
      bootstrapPassword: new ThrowAwayPassword(this, 'ecommerce_redis_password', {
        description: 'First password of vault-admin in Redis, which Vault changes at once',
      }),
    });
    return redis.staticRole('ecommerce-inventory', { username: 'inventory-service', rotation: Duration.days(30) });
  }

  private connect(name: string, address: DatabaseAddress, database: string, username: string): PostgresConnection {
    return new PostgresConnection(this.engine, name, {
      ...address,
      database,
      username,
      bootstrapPassword: new SecretSource(this, `${name.replace('-', '_')}_password`, {
        description: `First password of ${username} in the database ${database}, which Vault changes at once`,
      }),
    });
  }
}

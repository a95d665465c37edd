import { Construct } from 'constructs';
import {
  type DatabaseAddress,
  DatabaseEngine,
  type DatabaseRole,
  type DatabaseStaticRole,
  Duration,
  type Grant,
  MongoConnection,
  mongodb,
  PostgresConnection,
  type Principal,
  postgres,
  RedisConnection,
  SecretSource,
  type Stage,
  Statements,
  ThrowAwayPassword,
} from 'strongroom';
import { inSql, named } from './applications';
import { type ApplicationWithDatabase, applicationsWithDatabase, databaseUsers } from './secrets';

type PostgresRole = DatabaseRole<'postgresql'>;

/** Sunday, 02:00 UTC. */
const WEEKLY = { schedule: '0 2 * * 0' };
const PIPELINE = { ttl: Duration.minutes(30), maxTtl: Duration.hours(1) };

export interface DatabasesProps {
  /** Database server of each stage. */
  readonly stages: ReadonlyMap<Stage, DatabaseAddress>;
  /** Server with nothing but test data. */
  readonly test: DatabaseAddress;
  /** Optional servers, by connection: `milk-tracker-replica-<stage>`, `milk-tracker-cache-<stage>`, `milk-tracker-analytics-<stage>`. */
  readonly others: Readonly<Record<string, DatabaseAddress>>;
}

/**
 * Database users. Vault creates them as members of group roles, which have the privileges, and needs no superuser for that.
 *
 * tenants/databases/smart-dairy.sql prepares a server with these roles.
 */
export class Databases extends Construct {
  readonly testRunner: PostgresRole;
  readonly jenkins: PostgresRole;
  /** Migrates the production database. Exists with the stage `prod` only. */
  readonly deployment: PostgresRole | undefined;
  private readonly engine: DatabaseEngine;
  private readonly milkTracker = new Map<Stage, readonly PostgresRole[]>();
  private readonly staticRoles = new Map<string, DatabaseStaticRole>();

  constructor(scope: Construct, id: string, { stages, test, others }: DatabasesProps) {
    super(scope, id);
    this.engine = new DatabaseEngine(this, 'db', { path: 'smart-dairy/db', maxTtl: Duration.hours(24) });
    const testConnection = this.postgres('test', test);
    const tester = { statements: asOwner(inSql('milk-tracker-owner', 'test')), ...PIPELINE };
    this.testRunner = testConnection.role('test-runner', tester);
    this.jenkins = testConnection.role('jenkins', tester);
    for (const [stage, address] of stages) {
      const connection = this.addStage(stage, address);
      if (stage === 'prod')
        this.deployment = connection.role('deployment', { statements: asOwner('milk_tracker_owner'), ...PIPELINE });
      this.addOthers(stage, others);
    }
  }

  /** Roles of milk-tracker: read-write, then read-only. */
  milkTrackerAt(stage: Stage): readonly PostgresRole[] {
    return this.milkTracker.get(stage) ?? [];
  }

  /** The static user of an application, if it has one. */
  staticUserOf(app: string, stage: Stage): DatabaseStaticRole | undefined {
    return this.staticRoles.get(staticName(app, stage));
  }

  /** Lets `principal` rotate the passwords of all static users at any time, but read none of them. */
  grantRotateStatic(principal: Principal): Grant[] {
    return [...this.staticRoles].map(([name, role]) =>
      principal.allow(role, `${this.engine.path}/rotate-role/${name}`, 'update'),
    );
  }

  private addStage(stage: Stage, address: DatabaseAddress): PostgresConnection {
    const connection = this.postgres(stage, address);
    const owner = inSql('milk-tracker-owner', stage);
    this.milkTracker.set(stage, [
      connection.role(named('milk-tracker-readwrite', stage), {
        statements: postgres.memberOf(inSql('milk-tracker-app', stage), { objectsGoTo: owner }),
        ttl: Duration.hours(1),
        maxTtl: Duration.hours(24),
      }),
      connection.role(named('milk-tracker-readonly', stage), readOnly(stage)),
    ]);
    for (const app of applicationsWithDatabase) this.addStatic(connection, app, stage);
    return connection;
  }

  /** Adds a static user. All databases of a stage are on one server, so that one connection rotates all passwords. */
  private addStatic(connection: PostgresConnection, app: ApplicationWithDatabase, stage: Stage): void {
    const name = staticName(app, stage);
    const username = inSql(databaseUsers[app].user, stage);
    this.staticRoles.set(name, connection.staticRole(name, { username, rotation: WEEKLY }));
  }

  private addOthers(stage: Stage, addresses: DatabasesProps['others']): void {
    const replica = addresses[`milk-tracker-replica-${stage}`];
    if (replica) this.addReplica(stage, replica);
    const cache = addresses[`milk-tracker-cache-${stage}`];
    if (cache) this.addCache(stage, cache);
    const analytics = addresses[`milk-tracker-analytics-${stage}`];
    if (analytics) this.addAnalytics(stage, analytics);
  }

  /** Adds a logical replica, which has its own users. A physical replica has those of its primary and needs no connection. */
  private addReplica(stage: Stage, address: DatabaseAddress): void {
    const connection = new PostgresConnection(this.engine, `milk-tracker-replica-${stage}`, {
      ...address,
      database: `milk_tracker_${stage}`,
      username: inSql('vault-admin', stage),
      bootstrapPassword: this.bootstrap(`milk_tracker_replica_${stage}`, 'the replica of milk-tracker', stage),
    });
    connection.role(named('milk-tracker-replica-readonly', stage), readOnly(stage));
  }

  private addCache(stage: Stage, address: DatabaseAddress): void {
    const connection = new RedisConnection(this.engine, `milk-tracker-cache-${stage}`, {
      ...address,
      username: inSql('vault-admin', stage),
      bootstrapPassword: new ThrowAwayPassword(this, `smart_dairy_milk_tracker_cache_${stage}_password`, {
        description: `First password of Vault's account in the cache of milk-tracker, ${stage}, which Vault changes at once`,
      }),
    });
    connection.staticRole(named('cache', stage), {
      username: inSql('cache-user', stage),
      rotation: Duration.days(30),
    });
  }

  private addAnalytics(stage: Stage, { host, port }: DatabaseAddress): void {
    const connection = new MongoConnection(this.engine, `milk-tracker-analytics-${stage}`, {
      host,
      ...(port !== undefined && { port }),
      username: inSql('vault-admin', stage),
      bootstrapPassword: this.bootstrap(`milk_tracker_analytics_${stage}`, 'the analytics database', stage),
    });
    connection.role(named('analytics', stage), {
      statements: mongodb.readWrite('analytics'),
      ttl: Duration.hours(1),
      maxTtl: Duration.hours(24),
    });
  }

  private postgres(stage: Stage | 'test', address: DatabaseAddress): PostgresConnection {
    return new PostgresConnection(this.engine, `milk-tracker-${stage}`, {
      ...address,
      database: `milk_tracker_${stage}`,
      username: inSql('vault-admin', stage),
      bootstrapPassword: this.bootstrap(`milk_tracker_${stage}`, 'the database of milk-tracker', stage),
    });
  }

  private bootstrap(name: string, where: string, stage: string): SecretSource {
    return new SecretSource(this, `smart_dairy_${name}_password`, {
      description: `First password of Vault's account in ${where}, ${stage}, which Vault changes at once`,
    });
  }
}

function readOnly(stage: Stage) {
  return {
    statements: postgres.memberOf(inSql('milk-tracker-readonly', stage)),
    ttl: Duration.hours(1),
    maxTtl: Duration.hours(4),
  };
}

/** Users that act as the owner of the tables, because default privileges apply only to tables that the owner creates. */
function asOwner(owner: string): Statements<'postgresql'> {
  const { creation, renewal, revocation } = postgres.memberOf(owner);
  return new Statements('postgresql', {
    creation: [...creation, `ALTER ROLE "{{name}}" SET role = '${owner}';`],
    renewal,
    revocation,
  });
}

function staticName(app: string, stage: Stage): string {
  return named(`${app}-static`, stage);
}

import { Construct } from 'constructs';
import {
  asked,
  DatabaseEngine,
  Duration,
  GroupPolicy,
  KvEngine,
  PostgresConnection,
  Principal,
  postgres,
  SecretSource,
  type TenantProps,
  Workload,
} from 'strongroom';

/** Parcels: a tracker that reads the API key of its carriers, and stores its data in PostgreSQL. */
export class Parcels extends Construct {
  constructor(scope: Construct, { databases }: TenantProps) {
    super(scope, 'parcels');
    const kv = new KvEngine(this, 'kv', { path: 'parcels' });
    const carriers = kv.secret('carriers', { fields: { api_key: asked }, class: 'high' });

    const engine = new DatabaseEngine(this, 'databases', { path: 'parcels-db', maxTtl: Duration.hours(24) });
    const database = new PostgresConnection(engine, 'parcels-db', {
      ...(databases['parcels-db'] ?? { host: 'postgres.parcels.svc.cluster.local' }),
      database: 'parcels',
      username: 'vault',
      bootstrapPassword: new SecretSource(this, 'parcels_db_password', { description: 'First password of vault' }),
    });
    const users = { statements: postgres.memberOf('parcels_rw'), ttl: Duration.hours(1) };

    const tracker = new Workload(this, 'parcels-tracker', { namespace: 'parcels', serviceAccount: 'tracker' });
    carriers.grantRead(tracker);
    database.role('parcels-tracker', users).grantCredentials(tracker);

    const seed = new Principal(this, 'parcels-seed');
    kv.grantSeed(seed);
    new GroupPolicy(seed, { group: 'operator' });
  }
}

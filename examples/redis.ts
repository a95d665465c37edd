import { Construct } from 'constructs';
import {
  DatabaseEngine,
  Duration,
  RedisConnection,
  redis,
  type TenantProps,
  ThrowAwayPassword,
  Workload,
} from 'strongroom';

/** Redis: each pod of the web shop gets its own user, which can only access keys that begin with `cart:`. */
export class Redis extends Construct {
  constructor(scope: Construct, { databases }: TenantProps) {
    super(scope, 'parcels');
    const address = databases['parcels-carts'];
    if (!address) return;
    const engine = new DatabaseEngine(this, 'databases', { path: 'parcels-db', maxTtl: Duration.hours(24) });
    const server = new RedisConnection(engine, 'carts', {
      ...address,
      username: 'vault',
      bootstrapPassword: new ThrowAwayPassword(this, 'carts_password', { description: 'First password of vault' }),
    });
    const users = { statements: redis.readWrite('cart:'), ttl: Duration.hours(1) };

    const shop = new Workload(this, 'parcels-shop', { namespace: 'parcels', serviceAccount: 'shop' });
    server.role('parcels-shop', users).grantCredentials(shop);
  }
}

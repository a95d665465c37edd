import { Construct } from 'constructs';
import { DatabaseEngine, Duration, MysqlConnection, mysql, SecretSource, Workload } from 'strongroom';

/** MySQL: each pod of the accounting service gets its own user, which Vault deletes after an hour. */
export class Mysql extends Construct {
  constructor(scope: Construct) {
    super(scope, 'parcels');
    const engine = new DatabaseEngine(this, 'databases', { path: 'parcels-db', maxTtl: Duration.hours(24) });
    const server = new MysqlConnection(engine, 'invoices', {
      host: 'mysql.parcels.internal',
      username: 'vault',
      bootstrapPassword: new SecretSource(this, 'invoices_password', { description: 'First password of vault' }),
    });
    const users = { statements: mysql.readWrite('invoices'), ttl: Duration.hours(1) };

    const accounting = new Workload(this, 'parcels-accounting', { namespace: 'parcels', serviceAccount: 'accounting' });
    server.role('parcels-accounting', users).grantCredentials(accounting);
  }
}

import { Construct } from 'constructs';
import { DatabaseEngine, Duration, PasswordPolicy, PostgresConnection, SecretSource, Workload } from 'strongroom';

/** A password policy: an old program accepts passwords of letters and digits only, and Vault rotates them each month. */
export class PasswordRules extends Construct {
  constructor(scope: Construct) {
    super(scope, 'parcels');
    const engine = new DatabaseEngine(this, 'databases', { path: 'parcels-db', maxTtl: Duration.hours(24) });
    const server = new PostgresConnection(engine, 'archive', {
      host: 'postgres.parcels.internal',
      database: 'archive',
      username: 'vault',
      bootstrapPassword: new SecretSource(this, 'archive_password', { description: 'First password of vault' }),
      passwordPolicy: new PasswordPolicy(this, 'parcels-alphanumeric', { length: 32 }),
    });

    const archive = new Workload(this, 'parcels-archive', { namespace: 'parcels', serviceAccount: 'archive' });
    const user = { username: 'archive', rotation: Duration.days(30) };
    server.staticRole('parcels-archive', user).grantCredentials(archive);
  }
}

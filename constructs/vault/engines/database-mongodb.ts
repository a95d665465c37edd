import { z } from 'zod';
import { checkProps, type PropSchemas } from '../../props';
import type { SecretSource } from '../secret-source';
import { connectionSchemas, DatabaseConnection, type DatabaseConnectionProps } from './database-connection';
import type { DatabaseEngine } from './database-engine';
import { bootstrapPassword } from './databases/accounts';
import { databasePorts, usernameTemplate } from './databases/address';

export interface MongoConnectionProps extends DatabaseConnectionProps {
  /** First password of Vault's account in the database `admin`, which Vault changes at once. */
  readonly bootstrapPassword: SecretSource;
}

const schema = z.strictObject({
  ...connectionSchemas,
  bootstrapPassword,
} satisfies PropSchemas<MongoConnectionProps>);

/**
 * A MongoDB server. Vault's machine must trust its certificate, because the CDKTF binding of the provider cannot send another authority.
 *
 * @example
 * const bootstrapPassword = new SecretSource(scope, 'events_password', { description: 'First password of vault' });
 * const events = new MongoConnection(databases, 'events', { host: 'mongo.shop.internal', username: 'vault', bootstrapPassword });
 */
export class MongoConnection extends DatabaseConnection<'mongodb'> {
  constructor(engine: DatabaseEngine, name: string, props: MongoConnectionProps) {
    super(engine, name, 'mongodb', props);
    checkProps(this, schema, props);
    this.connect({
      mongodb: {
        connectionUrl: `mongodb://{{username}}:{{password}}@${props.host}:${props.port ?? databasePorts.mongodb}/admin?tls=true`,
        username: props.username,
        passwordWo: props.bootstrapPassword.value,
        passwordWoVersion: props.bootstrapPassword.version,
        usernameTemplate: usernameTemplate({ longest: 100, role: 16 }),
      },
    });
  }
}

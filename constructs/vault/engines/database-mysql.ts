import { z } from 'zod';
import { checkProps, type PropSchemas } from '../../props';
import { certificates } from '../formats';
import type { SecretSource } from '../secret-source';
import { connectionSchemas, DatabaseConnection, type DatabaseConnectionProps } from './database-connection';
import type { DatabaseEngine } from './database-engine';
import { bootstrapPassword } from './databases/accounts';
import { databasePorts, usernameTemplate } from './databases/address';

export interface MysqlConnectionProps extends DatabaseConnectionProps {
  /** Certificates (PEM) of the authority that signed the server's certificate. @default - the authorities that Vault's machine trusts */
  readonly ca?: string;
  /** First password of Vault's account, which Vault changes at once. */
  readonly bootstrapPassword: SecretSource;
}

const schema = z.strictObject({
  ...connectionSchemas,
  ca: certificates.exactOptional(),
  bootstrapPassword,
} satisfies PropSchemas<MysqlConnectionProps>);

/**
 * A MySQL or MariaDB server. Vault connects over TLS, and verifies the certificate and the host name.
 *
 * @example
 * const bootstrapPassword = new SecretSource(scope, 'invoices_password', { description: 'First password of vault' });
 * const invoices = new MysqlConnection(databases, 'invoices', { host: 'mysql.shop.internal', username: 'vault', bootstrapPassword });
 * invoices.role('reports', { statements: mysql.readOnly('invoices'), ttl: Duration.hours(1) });
 */
export class MysqlConnection extends DatabaseConnection<'mysql'> {
  constructor(engine: DatabaseEngine, name: string, props: MysqlConnectionProps) {
    super(engine, name, 'mysql', props);
    checkProps(this, schema, props);
    this.connect({
      mysql: {
        connectionUrl: `{{username}}:{{password}}@tcp(${props.host}:${props.port ?? databasePorts.mysql})/?tls=true`,
        username: props.username,
        passwordWo: props.bootstrapPassword.value,
        passwordWoVersion: props.bootstrapPassword.version,
        usernameTemplate: usernameTemplate({ longest: 32, role: 8 }),
        maxOpenConnections: 4,
        ...(props.ca !== undefined && { tlsCa: props.ca }),
      },
    });
  }
}

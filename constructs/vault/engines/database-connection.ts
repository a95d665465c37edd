import {
  DatabaseSecretBackendConnection,
  type DatabaseSecretBackendConnectionConfig,
} from '@cdktf/provider-vault/lib/database-secret-backend-connection';
import { GenericEndpoint } from '@cdktf/provider-vault/lib/generic-endpoint';
import { type ITerraformDependable, Lazy } from 'cdktf';
import { Construct } from 'constructs';
import { instanceOf, type PropSchemas } from '../../props';
import { checkArgument, newName } from '../arguments';
import { PasswordPolicy } from '../password-policy';
import { DatabaseEngine } from './database-engine';
import { DatabaseRole, type DatabaseRoleProps } from './database-role';
import { DatabaseStaticRole, type DatabaseStaticRoleProps } from './database-static-role';
import { account } from './databases/accounts';
import { host, port } from './databases/address';
import type { Database } from './databases/statements';

/** Props of every kind of connection. */
export interface DatabaseConnectionProps {
  /** Name or address of the server, as in its certificate. */
  readonly host: string;
  /** TCP port of the server. @default - 5432 for PostgreSQL, 3306 for MySQL, 27017 for MongoDB, 6379 for Redis */
  readonly port?: number;
  /** Vault's own account. Nobody else can use it, because Vault changes its password at once. */
  readonly username: string;
  /** Policy for the passwords that Vault generates. @default - 20 letters, digits and dashes */
  readonly passwordPolicy?: PasswordPolicy;
}

export const connectionSchemas = {
  host,
  port: port.exactOptional(),
  username: account,
  passwordPolicy: instanceOf(PasswordPolicy, 'a PasswordPolicy').exactOptional(),
} satisfies PropSchemas<DatabaseConnectionProps>;

const anEngine = instanceOf(DatabaseEngine, 'a DatabaseEngine');

/**
 * Vault's connection to one database server. Vault changes the password of its account as soon as the connection exists. Nobody else has
 * the new password, so losing the connection loses the account, and Terraform refuses to replace it.
 *
 * Only roles that are declared on a connection can use it.
 *
 * @see https://developer.hashicorp.com/vault/docs/secrets/databases#setup
 */
export abstract class DatabaseConnection<D extends Database> extends Construct {
  /** Resources that must exist before a role can use the connection. */
  readonly ready: ITerraformDependable[] = [];
  private readonly roles: string[] = [];

  protected constructor(
    readonly engine: DatabaseEngine,
    readonly name: string,
    readonly database: D,
    readonly props: DatabaseConnectionProps,
  ) {
    checkArgument(new.target.name, 'engine', anEngine, engine);
    super(engine, newName(engine, name));
  }

  /** Adds a role that creates a database user for each lease. */
  role(name: string, props: DatabaseRoleProps<D>): DatabaseRole<D> {
    this.claim(name);
    return new DatabaseRole(this, name, props);
  }

  /** Adds a role for an existing database user, and rotates the password of the user. */
  staticRole(name: string, props: DatabaseStaticRoleProps): DatabaseStaticRole {
    this.claim(name);
    return new DatabaseStaticRole(this, name, props);
  }

  protected connect(settings: Partial<Pick<DatabaseSecretBackendConnectionConfig, D>>): void {
    const { engine, name, database, props } = this;
    // The provider (5.6) has no write-only argument for Redis, so Terraform sends the password once, and then ignores it.
    const isWriteOnly = database !== 'redis';
    const connection = new DatabaseSecretBackendConnection(this, 'Resource', {
      backend: engine.path,
      name,
      ...settings,
      allowedRoles: Lazy.listValue({ produce: () => [...this.roles].sort() }),
      verifyConnection: true,
      dependsOn: [engine.mount],
      lifecycle: { preventDestroy: true, ...(!isWriteOnly && { ignoreChanges: ['redis[0].password'] }) },
    });
    // The provider has no resource for it (hashicorp/terraform-provider-vault#202).
    const rootRotation = new GenericEndpoint(this, 'RootRotation', {
      path: `${engine.path}/rotate-root/${name}`,
      dataJson: '{}',
      disableRead: true,
      disableDelete: true,
      dependsOn: [connection],
      ...(isWriteOnly && {
        lifecycle: {
          replaceTriggeredBy: [
            `${connection.terraformResourceType}.${connection.friendlyUniqueId}.${database}[0].password_wo_version`,
          ],
        },
      }),
    });
    this.ready.push(rootRotation, ...(props.passwordPolicy ? [props.passwordPolicy.resource] : []));
  }

  private claim(role: string): void {
    this.engine.claimRole(role);
    this.roles.push(role);
  }
}

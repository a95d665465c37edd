import { DatabaseSecretBackendRole } from '@cdktf/provider-vault/lib/database-secret-backend-role';
import { z } from 'zod';
import { checkProps, type PropSchemas } from '../../props';
import { checkArgument } from '../arguments';
import { checkLifetime, type Duration } from '../duration';
import { leaseTtl } from '../formats';
import type { ConnectionOfRole } from './connection-of-role';
import { DatabaseCredentials } from './database-credentials';
import { passwordsOf } from './database-passwords';
import { type Database, Statements } from './databases/statements';

export interface DatabaseRoleProps<D extends Database> {
  /** Statements that create a user, and so decide what the user may do. */
  readonly statements: Statements<D>;
  /** Lifetime of credentials unless they are renewed, at least 1 minute. */
  readonly ttl: Duration;
  /** Longest lifetime, renewals included. It cannot exceed `maxTtl` of the engine. @default - `maxTtl` of the engine */
  readonly maxTtl?: Duration;
}

const schema = z.strictObject({
  statements: z.custom<Statements<Database>>((value) => value instanceof Statements, {
    error: "is not a Statements object. Write them with a function such as postgres.memberOf('shop_ro').",
  }),
  ttl: leaseTtl,
  maxTtl: leaseTtl.exactOptional(),
} satisfies PropSchemas<DatabaseRoleProps<Database>>);

/**
 * Database users that exist as long as their lease. Create one with `role` of a connection. A role that is created with `new` cannot use the
 * connection.
 *
 * @example
 * const role = connection.role('checkout', { statements: postgres.memberOf('shop_rw'), ttl: Duration.hours(1) });
 * role.grantCredentials(workload);
 */
export class DatabaseRole<D extends Database> extends DatabaseCredentials {
  constructor(connection: ConnectionOfRole<D>, name: string, props: DatabaseRoleProps<D>) {
    const { engine } = connection;
    super(connection, name, 'creds');
    checkProps(this, schema, props);
    checkArgument(this, 'statements', writtenFor(connection), props.statements);
    checkLifetime(this, props, [`the maximum of '${engine.path}/'`, engine.maxTtl]);
    const { statements, ttl, maxTtl = engine.maxTtl } = props;
    new DatabaseSecretBackendRole(this, 'Resource', {
      backend: engine.path,
      name,
      dbName: connection.name,
      creationStatements: [...statements.creation],
      ...(statements.renewal.length > 0 && { renewStatements: [...statements.renewal] }),
      ...(statements.revocation.length > 0 && { revocationStatements: [...statements.revocation] }),
      defaultTtl: ttl.toSeconds(),
      maxTtl: maxTtl.toSeconds(),
      ...passwordsOf(connection),
    });
  }
}

function writtenFor({ database, props: { username } }: ConnectionOfRole<Database>) {
  const account = new RegExp(`(?<![\\w-])(?<!\\b(?:DATABASE|SCHEMA)\\s+")${username.replace(/\W/g, '\\$&')}(?![\\w-])`);
  return z
    .custom<Statements<Database>>()
    .refine((statements) => statements.database === database, {
      error: ({ input }) => `are for ${(input as Statements<Database>).database}, but the server is ${database}.`,
    })
    .refine(({ creation }) => database !== 'postgresql' || !creation.some((statement) => account.test(statement)), {
      error: `name '${username}', Vault's own account, which can change every user. Use a role made for the purpose.`,
    });
}

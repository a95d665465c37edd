import { z } from 'zod';
import { text } from '../../../formats';
import { checkArgument } from '../../arguments';
import { revocationStatements } from './internal/postgres-revocation';
import { Statements } from './statements';

export interface PostgresUserOptions {
  /**
   * Role that gets the objects of a user when its lease ends. The group role can then read and write these tables and large objects.
   * Vault's account needs the admin option of this role.
   *
   * @default - the group role
   */
  readonly objectsGoTo?: string;
}

/**
 * Statements for PostgreSQL 14 and later. Vault's account needs `CREATEROLE`, and never `SUPERUSER`. Passwords are stored as SCRAM.
 *
 * When a lease ends, Vault locks the user out, ends its sessions, reassigns its objects, and drops it. A user that cannot be dropped stays
 * locked out, and no data is deleted.
 *
 * @example
 * connection.role('checkout', { statements: postgres.memberOf('shop_rw'), ttl: Duration.hours(1) });
 */
export const postgres = {
  /**
   * Users who are members of a group role, which the owner of the tables prepares once. Default privileges of the group role cover
   * tables created later. Vault's account needs the admin option of the group role.
   */
  memberOf(groupRole: string, options: PostgresUserOptions = {}): Statements<'postgresql'> {
    checkArgument('postgres', 'groupRole', anIdentifier, groupRole);
    checkArgument('postgres', 'options', anOptions, options);
    return new Statements('postgresql', {
      creation: [
        `CREATE ROLE "{{name}}" WITH LOGIN PASSWORD '{{password}}' VALID UNTIL '{{expiration}}' IN ROLE "${groupRole}";`,
      ],
      renewal: [`ALTER ROLE "{{name}}" VALID UNTIL '{{expiration}}';`],
      revocation: revocationStatements(groupRole, options.objectsGoTo ?? groupRole),
    });
  },

  /** Users who act as the owner of the tables, so that what they create belongs to the owner. For migrations. */
  actingAs(owner: string): Statements<'postgresql'> {
    const { creation, renewal, revocation } = postgres.memberOf(owner);
    const actAs = `ALTER ROLE "{{name}}" SET role TO '${owner}';`;
    return new Statements('postgresql', { creation: [...creation, actAs], renewal, revocation });
  },
};

const anIdentifier = text(
  /^[a-z_][a-z0-9_]{0,62}$/,
  'a plain name in SQL. Use up to 63 of a-z, 0-9 and _, beginning with a letter.',
);
const anOptions = z.strictObject({ objectsGoTo: anIdentifier.exactOptional() });

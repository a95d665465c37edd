import { DatabaseSecretBackendStaticRole } from '@cdktf/provider-vault/lib/database-secret-backend-static-role';
import { z } from 'zod';
import { isCron } from '../../cron';
import { shown } from '../../explain';
import { text } from '../../formats';
import { checkProps, type PropSchemas } from '../../props';
import { UserError } from '../../user-error';
import { checkArgument } from '../arguments';
import { Duration } from '../duration';
import { durationBetween } from '../formats';
import type { ConnectionOfRole } from './connection-of-role';
import { DatabaseCredentials } from './database-credentials';
import { passwordsOf } from './database-passwords';
import { account } from './databases/accounts';
import type { Database } from './databases/statements';

export interface DatabaseStaticRoleProps {
  /** An existing database user, which Vault's account may alter. Vault changes its password at once. */
  readonly username: string;
  /** How often Vault changes the password, 1 hour to 365 days, or a schedule. */
  readonly rotation:
    | Duration
    | {
        /** Five fields of cron in UTC, for example `0 2 * * 0`. The minute must be a single number. */
        readonly schedule: string;
      };
}

const period = durationBetween(Duration.hours(1), Duration.days(365));
const scheduled = z.strictObject({
  schedule: text(
    isCron,
    'a schedule. Write minute, hour, day, month and weekday (0 to 6) in UTC, for example 0 2 * * 0.',
  ).refine((value) => /^\d+ /.test(value), {
    error: ({ input }) => `'${input}' changes the password more than once an hour. Begin with one minute, 0 to 59.`,
  }),
});

const schema = z.strictObject({
  username: account,
  rotation: z.custom<DatabaseStaticRoleProps['rotation']>(
    (value) => value instanceof Duration || typeof (value as { schedule?: unknown } | null)?.schedule === 'string',
    {
      error: ({ input }) =>
        `${shown(input)} is not a rotation. Write it as Duration.days(30), or as { schedule: '0 2 * * 0' }.`,
    },
  ),
} satisfies PropSchemas<DatabaseStaticRoleProps>);

/**
 * A role for one existing database user. Only Vault has the password, and changes it regularly. Create one with `staticRole` of a connection.
 *
 * @example
 * connection.staticRole('reports', { username: 'reports', rotation: Duration.days(30) }).grantCredentials(principal);
 */
export class DatabaseStaticRole extends DatabaseCredentials {
  private readonly username: string;

  constructor(connection: ConnectionOfRole<Database>, name: string, props: DatabaseStaticRoleProps) {
    const { engine } = connection;
    super(connection, name, 'static-creds');
    checkProps(this, schema, props);
    const { username, rotation } = props;
    checkArgument(this, 'rotation', rotation instanceof Duration ? period : scheduled, rotation);
    const { username: own } = connection.props;
    if (username === own) {
      throw new UserError(
        `${this.node.path}: username: '${own}' is Vault's own account. Use the account of an application.`,
      );
    }
    const other = connection.node.children.find(
      (one) => one instanceof DatabaseStaticRole && one.username === username,
    );
    if (other) {
      throw new UserError(
        `${this.node.path}: username: '${username}' has the role '${other.node.id}', and each would change the password. Grant that role.`,
      );
    }
    this.username = username;
    new DatabaseSecretBackendStaticRole(this, 'Resource', {
      backend: engine.path,
      name,
      dbName: connection.name,
      username,
      ...(rotation instanceof Duration
        ? { rotationPeriod: rotation.toSeconds() }
        : { rotationSchedule: rotation.schedule }),
      ...passwordsOf(connection),
    });
  }
}

import { z } from 'zod';
import { checkProps, type PropSchemas } from '../../props';
import { certificates } from '../formats';
import { connectionSchemas, DatabaseConnection, type DatabaseConnectionProps } from './database-connection';
import type { DatabaseEngine } from './database-engine';
import { ThrowAwayPassword } from './database-throw-away-password';
import { databasePorts } from './databases/address';

export interface RedisConnectionProps extends DatabaseConnectionProps {
  /**
   * Certificates (PEM) of the authority that signed the server's certificate. The plugin ignores what the machine trusts. The type allows
   * `undefined`, so that you can pass `ca` of an environment's database.
   *
   * @default - **required**
   */
  readonly ca?: string | undefined;
  /** First password of Vault's account, which Vault changes at once. */
  readonly bootstrapPassword: ThrowAwayPassword;
}

const schema = z.strictObject({
  ...connectionSchemas,
  ca: certificates,
  bootstrapPassword: z.custom<ThrowAwayPassword>((value) => value instanceof ThrowAwayPassword, {
    error: 'is not a ThrowAwayPassword. Create one: Terraform then asks for the password.',
  }),
} satisfies PropSchemas<RedisConnectionProps>);

/**
 * A Redis server, version 6 or later, over TLS.
 *
 * Redis keeps users in memory, and Vault's plugin does not save them. Run `ACL SAVE` after the first apply and after each rotation.
 * Otherwise a restart restores the users in its file, and with them the first password of Vault's account.
 *
 * @example
 * const bootstrapPassword = new ThrowAwayPassword(scope, 'carts_password', { description: 'First password of vault' });
 * const carts = new RedisConnection(databases, 'carts', { host: 'redis.shop.internal', ca: certificate, username: 'vault', bootstrapPassword });
 * carts.role('checkout', { statements: redis.readWrite('cart:'), ttl: Duration.hours(1) });
 */
export class RedisConnection extends DatabaseConnection<'redis'> {
  constructor(engine: DatabaseEngine, name: string, props: RedisConnectionProps) {
    super(engine, name, 'redis', props);
    checkProps(this, schema, props);
    this.connect({
      redis: {
        host: props.host,
        port: props.port ?? databasePorts.redis,
        username: props.username,
        password: props.bootstrapPassword.value,
        tls: true,
        insecureTls: false,
        caCert: props.ca!,
      },
    });
  }
}

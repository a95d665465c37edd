import { SshSecretBackendRole } from '@cdktf/provider-vault/lib/ssh-secret-backend-role';
import type { ITerraformDependable } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { text } from '../../formats';
import { checkProps, type PropSchemas } from '../../props';
import { newName } from '../arguments';
import { Duration } from '../duration';
import { durationBetween, listOf } from '../formats';
import type { Grant } from '../grant';
import { grant, type Principal } from '../principal';

const EXTENSIONS = [
  'permit-pty',
  'permit-port-forwarding',
  'permit-agent-forwarding',
  'permit-X11-forwarding',
  'permit-user-rc',
] as const;

export interface SshRoleProps {
  /** Accounts on the servers that a certificate can be for. A request without `valid_principals` gets the first. */
  readonly users: readonly string[];
  /** Lifetime of a certificate, 1 minute to 24 hours. Vault cannot revoke a certificate. @default Duration.minutes(30) */
  readonly ttl?: Duration;
  /** What a session can do besides running commands. A request cannot add others. @default ['permit-pty'] */
  readonly extensions?: readonly (typeof EXTENSIONS)[number][];
}

const schema = z.strictObject({
  users: listOf(text(/^\w[\w.@-]*$/, 'the name of an account. Write each name in full, for example deploy.')),
  ttl: durationBetween(Duration.minutes(1), Duration.hours(24)).exactOptional(),
  extensions: z.array(z.enum(EXTENSIONS)).exactOptional(),
} satisfies PropSchemas<SshRoleProps>);

/** What a role needs from its `SshEngine`. */
interface EngineOfRole extends Construct {
  readonly path: string;
  readonly mount: ITerraformDependable;
}

/**
 * Signs the public keys of clients for some accounts. It signs no host certificates. The key ID of a certificate has the name of the caller's
 * token, and `sshd` logs it. Create one with {@link SshEngine.role}.
 *
 * @example
 * const ssh = new SshEngine(scope, 'ssh', { path: 'shop/ssh' });
 * ssh.role('tunnel', { users: ['tunnel'], ttl: Duration.minutes(5), extensions: ['permit-port-forwarding'] }).grantSign(principal);
 */
export class SshRole extends Construct {
  private readonly signPath: string;

  constructor(engine: EngineOfRole, name: string, props: SshRoleProps) {
    super(engine, newName(engine, name));
    checkProps(this, schema, props);
    const { users, ttl = Duration.minutes(30), extensions = ['permit-pty'] } = props;
    this.signPath = `${engine.path}/sign/${name}`;
    new SshSecretBackendRole(this, 'Resource', {
      backend: engine.path,
      name,
      keyType: 'ca',
      allowUserCertificates: true,
      allowedUsers: users.join(),
      defaultUser: users[0]!,
      allowedExtensions: extensions.join(),
      defaultExtensions: Object.fromEntries(extensions.map((extension) => [extension, ''])),
      ttl: String(ttl.toSeconds()),
      maxTtl: String(ttl.toSeconds()),
      dependsOn: [engine.mount],
    });
  }

  /** Lets `principal` get certificates for its public keys: `sign/<role>` update. */
  grantSign(principal: Principal): Grant {
    return grant(this, principal, this.signPath, 'update');
  }
}

import { Mount } from '@cdktf/provider-vault/lib/mount';
import { SshSecretBackendCa } from '@cdktf/provider-vault/lib/ssh-secret-backend-ca';
import { Construct } from 'constructs';
import { z } from 'zod';
import { checkProps, newId, type PropSchemas } from '../../props';
import { mountPath } from '../formats';
import { type MountProps, mountArguments, mountSchemas } from '../mount-settings';
import { SshRole, type SshRoleProps } from './ssh-role';

const KEYS = {
  ed25519: { keyType: 'ed25519' },
  'ecdsa-p384': { keyType: 'ec', keyBits: 384 },
  'rsa-4096': { keyType: 'rsa', keyBits: 4096 },
};

export interface SshEngineProps extends MountProps {
  /** Mount path, for example `shop/ssh`. */
  readonly path: string;
  /** Algorithm of the CA's key. It cannot change later. @default 'ed25519' */
  readonly keyType?: keyof typeof KEYS;
}

const schema = z.strictObject({
  path: mountPath,
  keyType: z.enum(Object.keys(KEYS) as (keyof typeof KEYS)[]).exactOptional(),
  ...mountSchemas,
} satisfies PropSchemas<SshEngineProps>);

/**
 * An SSH secrets engine, whose CA signs short-lived user certificates. Vault generates the CA's private key, and never returns it.
 *
 * A certificate is valid on every server that trusts the CA. Use one engine for each group of servers.
 *
 * @example
 * const ssh = new SshEngine(scope, 'ssh', { path: 'shop/ssh' });
 * ssh.role('deploy', { users: ['deploy'] }).grantSign(principal);
 */
export class SshEngine extends Construct {
  readonly path: string;
  /** The mount, on which roles depend. */
  readonly mount: Mount;
  /** Public key of the CA, for `TrustedUserCAKeys` of `sshd`. Vault also serves it without a login, at `<path>/public_key`. */
  readonly publicKey: string;

  constructor(scope: Construct, id: string, props: SshEngineProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    this.path = props.path;
    this.mount = new Mount(this, 'Resource', { path: props.path, type: 'ssh', ...mountArguments('engine', props) });
    const ca = new SshSecretBackendCa(this, 'Ca', {
      backend: props.path,
      generateSigningKey: true,
      ...KEYS[props.keyType ?? 'ed25519'],
      dependsOn: [this.mount],
      lifecycle: { preventDestroy: true },
    });
    this.publicKey = ca.publicKey;
  }

  /** Adds a role. */
  role(name: string, props: SshRoleProps): SshRole {
    return new SshRole(this, name, props);
  }
}

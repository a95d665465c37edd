import { AuthBackend } from '@cdktf/provider-vault/lib/auth-backend';
import type { Construct } from 'constructs';
import { z } from 'zod';
import type { PropSchemas } from '../../props';
import { type MountProps, mountArguments, mountSchemas } from '../mount-settings';
import { AuthMethod, authPath } from './auth-method';

export interface AppRoleAuthProps extends MountProps {
  /** Mount path, without `auth/` in front. */
  readonly path: string;
}

const schema = z.strictObject({ path: authPath, ...mountSchemas } satisfies PropSchemas<AppRoleAuthProps>);

/**
 * An auth method for machines without an identity of their own. They log in with a secret that someone hands to them. Use it as the last resort.
 *
 * @example
 * const auth = new AppRoleAuth(scope, 'approle', { path: 'shop/approle' });
 */
export class AppRoleAuth extends AuthMethod {
  /** ID of the mount in Vault's identity store. Vault generates it. */
  readonly accessor: string;

  constructor(scope: Construct, id: string, props: AppRoleAuthProps) {
    super(scope, id, schema, props);
    const backend = new AuthBackend(this, 'Resource', {
      type: 'approle',
      path: this.path,
      ...mountArguments('auth method', props),
    });
    this.accessor = backend.accessor;
  }
}

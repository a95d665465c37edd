import { DataVaultAuthBackend } from '@cdktf/provider-vault/lib/data-vault-auth-backend';
import type { Construct } from 'constructs';
import { z } from 'zod';
import { shown } from '../../explain';
import { text } from '../../formats';
import type { PropSchemas } from '../../props';
import { AuthMethod, authPath } from './auth-method';

export interface ExistingAuthProps {
  /** Mount path, without `auth/` in front. */
  readonly path: string;
  /** Type, as `vault auth list` shows it, for example `kubernetes`. */
  readonly type: string;
}

const schema = z.strictObject({
  path: authPath,
  type: text(/^[\w-]+$/, 'the type of an auth method. Write it as vault auth list does, for example kubernetes.'),
} satisfies PropSchemas<ExistingAuthProps>);

/**
 * An auth method that Vault has already, and that no stack manages. Logins add their roles to it, and its configuration stays as it is.
 * The plan fails if Vault has no auth method at the path.
 *
 * @example
 * const auth = new ExistingAuth(scope, 'cluster', { path: 'k8s/eu', type: 'kubernetes' });
 * new Workload(scope, 'shop-checkout', { auth, namespace: 'shop', serviceAccount: 'checkout' }).allowOwnToken();
 */
export class ExistingAuth extends AuthMethod {
  readonly type: string;
  /** ID of the mount in Vault's identity store, for templates in policies. */
  readonly accessor: string;

  constructor(scope: Construct, id: string, props: ExistingAuthProps) {
    super(scope, id, schema, props);
    this.type = props.type;
    this.accessor = new DataVaultAuthBackend(this, 'Found', { path: this.path }).accessor;
  }
}

/**
 * Schema for the auth method of a login: one of a class, or an existing one.
 *
 * @param what The class with its article: `a JwtAuth`.
 * @param types Types of existing auth methods that have the same roles.
 */
export function authOf<T>(created: abstract new (...args: never[]) => T, what: string, ...types: readonly string[]) {
  return z.custom<T>(
    (value) => (value instanceof ExistingAuth ? types.includes(value.type) : value instanceof created),
    {
      error: ({ input }) =>
        input instanceof ExistingAuth
          ? `'${input.path}' has the type ${input.type}. Give one of the type ${types.join(' or ')}.`
          : `Give ${what}, not ${shown(input)}.`,
    },
  );
}

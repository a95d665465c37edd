import { ApproleAuthBackendRole } from '@cdktf/provider-vault/lib/approle-auth-backend-role';
import { z } from 'zod';
import type { PropSchemas } from '../../props';
import { Duration } from '../duration';
import { boundCidrs, clientCidrs, durationBetween } from '../formats';
import type { Grant } from '../grant';
import { grant, type Principal } from '../principal';
import { AppRoleAuth } from './approle-auth';
import { authOf } from './existing-auth';
import { Login, type LoginProps, loginSchemas } from './login';

export interface AppRoleLoginProps extends LoginProps {
  /** Auth method that gets the role. An {@link ExistingAuth} of the type `approle` works too. */
  readonly auth: AppRoleAuth;
  /** Time in which a secret ID can be used, at most 24 hours. It works once. */
  readonly secretIdTtl: Duration;
  /** Networks of the clients, as Vault sees them. Neither secret IDs nor tokens work from elsewhere. */
  readonly cidrs: readonly string[];
}

const schema = z.strictObject({
  ...loginSchemas,
  auth: authOf(AppRoleAuth, 'an AppRoleAuth', 'approle'),
  secretIdTtl: durationBetween(Duration.seconds(1), Duration.hours(24)),
  cidrs: clientCidrs,
} satisfies PropSchemas<AppRoleLoginProps>);

/** In seconds. @see https://developer.hashicorp.com/vault/docs/concepts/policies#required-response-wrapping-ttls */
const WRAPPING = { minWrappingTtlSeconds: 1, maxWrappingTtlSeconds: 90 };

/**
 * Lets clients log in as `principal` with the ID of a role and a secret ID, which works once. Vault generates secret IDs on request.
 * Terraform never sees one.
 *
 * @see https://developer.hashicorp.com/vault/docs/auth/approle/approle-pattern
 * @example
 * const auth = new AppRoleAuth(scope, 'approle', { path: 'shop/approle' });
 * new AppRoleLogin(principal, { auth, secretIdTtl: Duration.hours(1), cidrs: ['10.0.0.0/16'] }).grantHandOut(workload);
 */
export class AppRoleLogin extends Login {
  private readonly auth: AppRoleAuth;

  constructor(principal: Principal, props: AppRoleLoginProps) {
    super(principal, 'AppRole', schema, props);
    this.auth = props.auth;
    new ApproleAuthBackendRole(this, 'Resource', {
      backend: props.auth.path,
      roleName: this.role,
      bindSecretId: true,
      secretIdNumUses: 1,
      secretIdTtl: props.secretIdTtl.toSeconds(),
      secretIdBoundCidrs: [...props.cidrs],
      tokenBoundCidrs: boundCidrs(props.cidrs),
      ...this.tokens,
    });
  }

  /**
   * Lets `principal` get the credentials for clients of this login: `role-id` read, and `secret-id` update with a wrapped response. The wrapping
   * token opens once and within 90 seconds, so whoever carries it never sees the secret ID.
   */
  grantHandOut(principal: Principal): readonly Grant[] {
    const role = `auth/${this.auth.path}/role/${this.role}`;
    return [
      grant(this, principal, `${role}/role-id`, 'read'),
      principal.add(this, { path: `${role}/secret-id`, capabilities: ['update'], ...WRAPPING }),
    ];
  }
}

import { JwtAuthBackendRole } from '@cdktf/provider-vault/lib/jwt-auth-backend-role';
import type { z } from 'zod';
import { text } from '../../formats';
import type { PropSchemas } from '../../props';
import { Duration } from '../duration';
import { audience } from '../formats';
import type { Principal } from '../principal';
import { authOf } from './existing-auth';
import { JwtAuth } from './jwt-auth';
import { Login, type LoginProps, loginSchemas } from './login';
import type { TokenLifetime } from './token-lifetime';

export interface JobLoginProps extends LoginProps {
  /** Auth method that gets the role. An {@link ExistingAuth} of the type `jwt` or `oidc` works too. */
  readonly auth: JwtAuth;
  /** Audience of the job's token. Use one that only this Vault has, such as its address, so that no other service can log in with it. */
  readonly audience: string;
  /** Lifetime of the tokens. If you set it, its own defaults apply, which are longer. @default - 15 minutes, renewable up to an hour */
  readonly token?: TokenLifetime;
}

export const jobLoginSchemas = {
  ...loginSchemas,
  auth: authOf(JwtAuth, 'a JwtAuth', 'jwt', 'oidc'),
  audience,
} satisfies PropSchemas<JobLoginProps>;

/** The Terraform provider splits a claim at commas. */
export const claim = text(
  /^(?!\s)[^*,]+(?<!\s)$/,
  'a single value. Write it without *, commas, or blanks at its ends.',
);

/** Lets jobs of a pipeline log in as `principal`, with the token that their system signs for each job. */
export abstract class JobLogin extends Login {
  protected constructor(principal: Principal, kind: string, schema: z.ZodType, props: JobLoginProps) {
    super(principal, kind, schema, props, { ttl: Duration.minutes(15), maxTtl: Duration.hours(1) });
  }

  /**
   * @param userClaim Claim that identifies the entity of the job.
   * @param claims Claims that the token must have, with exactly these values.
   */
  protected bind({ auth, audience }: JobLoginProps, userClaim: string, claims: Record<string, string>): void {
    new JwtAuthBackendRole(this, 'Resource', {
      backend: auth.path,
      roleName: this.role,
      roleType: 'jwt',
      boundAudiences: [audience],
      boundClaimsType: 'string',
      boundClaims: claims,
      userClaim,
      ...this.tokens,
    });
  }
}

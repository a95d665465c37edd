import { GithubAuthBackend } from '@cdktf/provider-vault/lib/github-auth-backend';
import type { Construct } from 'constructs';
import { z } from 'zod';
import { shown } from '../../explain';
import { text } from '../../formats';
import type { PropSchemas } from '../../props';
import { boundCidrs, clientCidrs } from '../formats';
import { AuthMethod, authPath } from './auth-method';
import { lifetimeSchema, type TokenLifetime, tokenLifetime } from './token-lifetime';

export interface GithubAuthProps {
  /** Mount path, without `auth/` in front. */
  readonly path: string;
  /** Name of the organization, as in the address of its page. */
  readonly organization: string;
  /** ID of the organization: `gh api orgs/NAME --jq .id`. Someone else can get its name later, but not its ID. */
  readonly organizationId: number;
  /** Networks of the people, as Vault sees them. Neither GitHub's tokens nor Vault's work from elsewhere. */
  readonly cidrs: readonly string[];
  /** Lifetime of the tokens of all teams, because this auth method has no roles. @default - an hour, renewable up to eight hours */
  readonly token?: TokenLifetime;
}

const schema = z.strictObject({
  path: authPath,
  organization: text(
    /^[A-Za-z\d](-?[A-Za-z\d]){0,38}$/,
    'the name of a GitHub organization. Write it as in github.com/NAME.',
  ),
  organizationId: z.custom<number>((id) => Number.isSafeInteger(id) && Number(id) > 0, {
    error: ({ input }) =>
      `${shown(input)} is not the ID of an organization. Write the number that gh api orgs/NAME --jq .id prints.`,
  }),
  cidrs: clientCidrs,
  token: lifetimeSchema.exactOptional(),
} satisfies PropSchemas<GithubAuthProps>);

/**
 * Logins of people with personal access tokens of GitHub. These tokens live long and leak easily, so prefer {@link OidcAuth}. Every token with the
 * scope `read:org` can log in, also one that its owner gave to another service.
 *
 * @see https://developer.hashicorp.com/vault/docs/auth/github
 * @example
 * const auth = new GithubAuth(scope, 'github', { path: 'shop/github', organization: 'acme', organizationId: 1234, cidrs: ['10.0.0.0/16'] });
 */
export class GithubAuth extends AuthMethod {
  constructor(scope: Construct, id: string, props: GithubAuthProps) {
    super(scope, id, schema, props);
    new GithubAuthBackend(this, 'Resource', {
      path: this.path,
      organization: props.organization,
      organizationId: props.organizationId,
      tokenBoundCidrs: boundCidrs(props.cidrs),
      ...tokenLifetime(this, props.token ?? {}),
      lifecycle: { preventDestroy: true },
    });
  }
}

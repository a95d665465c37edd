import { JwtAuthBackend } from '@cdktf/provider-vault/lib/jwt-auth-backend';
import { JwtAuthBackendRole } from '@cdktf/provider-vault/lib/jwt-auth-backend-role';
import type { Construct, IConstruct } from 'constructs';
import { z } from 'zod';
import { text } from '../../formats';
import type { PropSchemas } from '../../props';
import { UserError } from '../../user-error';
import { issuerUrl, listOf } from '../formats';
import { AuthMethod, authPath } from './auth-method';
import { tokenLifetime } from './token-lifetime';

export interface OidcAuthProps {
  /** Mount path, without `auth/` in front. Vault's login page tries `oidc` first. @default 'oidc' */
  readonly path?: string;
  /** Issuer of the identity provider. It must support OpenID discovery, which Vault uses at apply. */
  readonly discoveryUrl: string;
  /** Claim that lists the groups of a person, by the names that {@link PersonaGroup} uses. @default 'groups' */
  readonly groupsClaim?: string;
  /** Scopes to request besides `openid`, if the provider lists groups only on request. @default - none */
  readonly scopes?: readonly string[];
  /** Host name of Vault, for logins on its web page. @default - people can log in with the command line only */
  readonly host?: string;
}

const word = text(/^[^\s,]+$/, 'a single name. Write it without blanks or commas.');

const schema = z.strictObject({
  path: authPath.exactOptional(),
  discoveryUrl: issuerUrl,
  groupsClaim: word.exactOptional(),
  scopes: listOf(
    word.refine((scope) => scope !== 'openid', "Vault always requests 'openid'. Remove it from the list."),
  ).exactOptional(),
  host: text(
    /^[\w-]+(\.[\w-]+)*$/,
    'a host name. Write it without https:// and port, for example vault.example.com.',
  ).exactOptional(),
} satisfies PropSchemas<OidcAuthProps>);

/**
 * An auth method with which people log in through their browser, by single sign-on. There is one role, because the groups of a person define the
 * access.
 *
 * `strongroom seed` writes the client ID and client secret of the identity provider, because Terraform would store them in its state. Terraform
 * ignores both. Vault only accepts the configuration as a whole. An apply therefore cannot change `discoveryUrl`: `strongroom check` refuses that
 * change, and prints the steps for it.
 *
 * @see https://developer.hashicorp.com/vault/docs/auth/jwt#oidc-authentication
 * @example
 * const auth = new OidcAuth(scope, 'sso', { path: 'shop-sso', discoveryUrl: 'https://login.example.org' });
 */
export class OidcAuth extends AuthMethod {
  /** ID of the mount in Vault's identity store. Vault generates it. */
  readonly accessor: string;
  private readonly groups = new Map<string, IConstruct>();

  constructor(scope: Construct, id: string, props: OidcAuthProps) {
    super(scope, id, schema, props, 'oidc');
    const role = 'people';
    const backend = new JwtAuthBackend(this, 'Resource', {
      type: 'oidc',
      path: this.path,
      oidcDiscoveryUrl: props.discoveryUrl,
      boundIssuer: props.discoveryUrl,
      defaultRole: role,
      lifecycle: { preventDestroy: true, ignoreChanges: ['oidc_client_id'] },
    });
    this.accessor = backend.accessor;
    new JwtAuthBackendRole(this, 'Role', {
      backend: this.path,
      roleName: role,
      roleType: 'oidc',
      userClaim: 'sub',
      groupsClaim: props.groupsClaim ?? 'groups',
      // The provider does not send an empty list, so removed scopes would stay. Vault requests `openid` anyway.
      oidcScopes: [...(props.scopes ?? ['openid'])],
      allowedRedirectUris: [
        'http://localhost:8250/oidc/callback',
        ...(props.host ? [`https://${props.host}:8200/ui/vault/auth/${this.path}/oidc/callback`] : []),
      ],
      ...tokenLifetime(this, {}),
      dependsOn: [backend],
    });
  }

  /**
   * Reserves a group of the identity provider. {@link PersonaGroup} calls it.
   *
   * @throws when another persona has the group. Vault would move the group without an error.
   * @internal
   */
  claimGroup(group: string, persona: IConstruct): void {
    // Vault compares the names of aliases without regard to case.
    const other = this.groups.get(group.toLowerCase());
    if (other) {
      throw new UserError(
        `${persona.node.path}: oidc.group: '${group}' is the group of ${other.node.path} already. Use a group of its own for each persona.`,
      );
    }
    this.groups.set(group.toLowerCase(), persona);
  }
}

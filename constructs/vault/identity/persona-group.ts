import { IdentityEntity } from '@cdktf/provider-vault/lib/identity-entity';
import { IdentityEntityAlias } from '@cdktf/provider-vault/lib/identity-entity-alias';
import { IdentityGroup } from '@cdktf/provider-vault/lib/identity-group';
import { IdentityGroupAlias } from '@cdktf/provider-vault/lib/identity-group-alias';
import { Construct } from 'constructs';
import { z } from 'zod';
import { text } from '../../formats';
import { checkProps, instanceOf, newId, type PropSchemas } from '../../props';
import { UserError } from '../../user-error';
import { checkArgument } from '../arguments';
import { AwsLogin } from '../auth/aws-login';
import { OidcAuth } from '../auth/oidc-auth';
import { aPrincipal, type Principal } from '../principal';

export interface PersonaGroupProps {
  /** Group of the identity provider. Its members are in this group. @default - none */
  readonly oidc?: {
    /** Auth method of the identity provider. */
    readonly auth: OidcAuth;
    /** Name of the group there. No other persona can have the same. */
    readonly group: string;
  };
  /**
   * Login of the same principal. Everyone who logs in through it is in this group, as one entity. Tokens and audit entries name the
   * session. @default - none
   */
  readonly aws?: AwsLogin;
}

const schema = z
  .strictObject({
    oidc: z
      .strictObject({
        auth: instanceOf(OidcAuth, 'an OidcAuth'),
        group: text(
          /^\S(.*\S)?$/,
          'the name of a group. Write it as the identity provider does, without blanks at its ends.',
        ),
      })
      .exactOptional(),
    aws: instanceOf(AwsLogin, 'an AwsLogin').exactOptional(),
  } satisfies PropSchemas<PersonaGroupProps>)
  .refine(({ oidc, aws }) => oidc ?? aws, 'Nobody could be in the group. Add oidc or aws.');

/**
 * People with the policy of `principal`, independent of how they log in. Give `oidc`, `aws` or both. Stacks of tenants can give them more policies
 * with {@link GroupPolicy}.
 *
 * At each login, Vault sets the members of a group of the identity provider, and allows no others. Therefore an internal group has the
 * policies, and the group of the provider is its member.
 *
 * @see https://developer.hashicorp.com/vault/docs/concepts/identity#external-vs-internal-groups
 * @example
 * const auth = new OidcAuth(scope, 'sso', { path: 'shop-sso', discoveryUrl: 'https://login.example.org' });
 * new PersonaGroup(principal, { oidc: { auth, group: 'analysts' } });
 */
export class PersonaGroup extends Construct {
  /** Name of the group, which is the name of the principal. */
  readonly groupName: string;

  constructor(principal: Principal, props: PersonaGroupProps) {
    checkArgument('PersonaGroup', 'principal', aPrincipal, principal);
    super(principal, newId(principal, 'Group', z.string(), 'group'));
    checkProps(this, schema, props);
    const { oidc, aws } = props;
    if (aws && aws.node.scope !== principal) {
      throw new UserError(
        `${this.node.path}: aws: ${aws.node.path} is the login of another principal. Give one of ${principal.node.path}.`,
      );
    }
    this.groupName = principal.policyName;
    new IdentityGroup(this, 'Resource', {
      name: this.groupName,
      type: 'internal',
      policies: [principal.policyName],
      memberGroupIds: oidc ? [this.provided(oidc)] : [],
      memberEntityIds: aws ? [this.entity(aws)] : [],
    });
  }

  /** Returns the ID of the external group for a group of the identity provider. */
  private provided({ auth, group }: NonNullable<PersonaGroupProps['oidc']>): string {
    auth.claimGroup(group, this);
    const external = new IdentityGroup(this, 'Oidc', {
      name: `${this.groupName}-${auth.path.replaceAll('/', '-')}`,
      type: 'external',
    });
    new IdentityGroupAlias(this, 'OidcAlias', {
      name: group,
      mountAccessor: auth.accessor,
      canonicalId: external.id,
    });
    return external.id;
  }

  /** Returns the ID of the entity for everyone who logs in with one of the IAM roles. */
  private entity({ alias }: AwsLogin): string {
    const entity = new IdentityEntity(this, 'Aws', { name: `${this.groupName}-aws` });
    new IdentityEntityAlias(this, 'AwsAlias', { ...alias, canonicalId: entity.id });
    return entity.id;
  }
}

import { GithubTeam } from '@cdktf/provider-vault/lib/github-team';
import { TerraformStack } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { text } from '../../formats';
import { checkProps, instanceOf, newId, type PropSchemas } from '../../props';
import { addDependency } from '../../terraform/construct-dependencies';
import { checkArgument } from '../arguments';
import { aPrincipal, type Principal } from '../principal';
import { GithubAuth } from './github-auth';

export interface GithubTeamLoginProps {
  /** Auth method of the organization that has the team. */
  readonly auth: GithubAuth;
  /** Slug of the team, as in the address of its page. */
  readonly team: string;
}

const schema = z.strictObject({
  auth: instanceOf(GithubAuth, 'a GithubAuth'),
  team: text(
    /^[a-z\d]([a-z\d_-]*[a-z\d])?$/,
    'the slug of a GitHub team. Write it as in github.com/orgs/NAME/teams/SLUG.',
  ),
} satisfies PropSchemas<GithubTeamLoginProps>);

/**
 * Lets the members of a GitHub team log in as `principal`.
 *
 * @example
 * const auth = new GithubAuth(scope, 'github', { path: 'shop/github', organization: 'acme', organizationId: 1234, cidrs: ['10.0.0.0/16'] });
 * new GithubTeamLogin(principal, { auth, team: 'shop' });
 */
export class GithubTeamLogin extends Construct {
  constructor(principal: Principal, props: GithubTeamLoginProps) {
    checkArgument('GithubTeamLogin', 'principal', aPrincipal, principal);
    checkProps(principal, schema, props);
    const { auth, team } = props;
    super(principal, newId(principal, `Github-${team}`, z.string(), 'team'));
    new GithubTeam(this, 'Resource', { backend: auth.path, team, policies: [principal.policyName] });
    if (TerraformStack.of(auth) === TerraformStack.of(principal)) addDependency(this, auth);
  }
}

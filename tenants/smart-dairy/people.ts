import { Construct } from 'constructs';
import { Duration, GithubAuth, GithubTeamLogin, type PkiIntermediate, Principal, type Stage } from 'strongroom';
import { github, network } from './accounts';
import type { Secrets } from './secrets';

export interface PeopleProps {
  readonly stages: readonly Stage[];
  readonly secrets: Secrets;
  readonly intermediate: PkiIntermediate;
}

/**
 * Three teams, which log in with GitHub.
 *
 * They can read Vault's configuration but not change it. Database statements, IAM policies and Vault policies could open every secret,
 * so they change through code only.
 */
export class People extends Construct {
  private readonly auth: GithubAuth;

  constructor(
    scope: Construct,
    id: string,
    private readonly props: PeopleProps,
  ) {
    super(scope, id);
    const { organization, organizationId } = github;
    this.auth = new GithubAuth(this, 'github', {
      path: 'smart-dairy/github',
      organization,
      organizationId,
      // A port-forward to Vault comes from its own pod.
      cidrs: [...network, '127.0.0.1/32'],
      token: { ttl: Duration.hours(1), maxTtl: Duration.hours(1) },
    });
    this.addDevops();
    this.addSecurity();
    if (props.stages.includes('dev')) this.addDevelopers();
  }

  /** Reads and writes secrets of all classes except `critical`, and operates the engines. */
  private addDevops(): void {
    const { secrets, intermediate } = this.props;
    const devops = this.team('smart-dairy-devops', 'devops');
    const { kv } = secrets;
    devops.allow(kv, `${kv.path}/data/*`, 'create', 'read', 'update', 'patch', 'delete');
    devops.allow(kv, `${kv.path}/metadata/*`, 'read', 'list', 'update', 'delete');
    devops.allow(kv, `${kv.path}/undelete/*`, 'update');
    devops.allow(kv, `${kv.path}/destroy/*`, 'update');
    // The rule for the exact path wins. Metadata is included, because deleting it deletes the values.
    for (const path of secrets.critical)
      for (const endpoint of ['data', 'metadata', 'undelete', 'destroy'])
        devops.deny(kv, `${kv.path}/${endpoint}/${path}`);

    for (const folder of ['db/config', 'db/roles', 'aws/roles', 'transit/keys', 'pki_int/roles'])
      devops.allow(this, `smart-dairy/${folder}/*`, 'read', 'list');
    devops.allow(this, 'smart-dairy/transit/keys/+/rotate', 'update');
    intermediate.grantRevoke(devops);
    devops.allow(this, 'sys/leases/revoke-prefix/smart-dairy/db/*', 'update', 'sudo');
    this.allowOverview(devops);
  }

  /** Reviews access and revokes leases. It reads no secret. */
  private addSecurity(): void {
    const { kv } = this.props.secrets;
    const security = this.team('smart-dairy-security', 'security');
    security.allow(kv, `${kv.path}/metadata/*`, 'read', 'list');
    security.allow(this, 'sys/auth', 'read');
    security.allow(this, 'sys/auth/*', 'read', 'sudo');
    // Not `sys/leases/revoke`, which takes the lease of any tenant from the body of the request.
    security.allow(this, 'sys/leases/lookup/smart-dairy/*', 'list', 'sudo');
    security.allow(this, 'sys/leases/revoke/smart-dairy/*', 'update');
    security.allow(this, 'sys/leases/revoke-prefix/smart-dairy/*', 'update', 'sudo');
    this.allowOverview(security);
  }

  private addDevelopers(): void {
    const { kv } = this.props.secrets;
    const developers = this.team('smart-dairy-developer-policy', 'developers');
    developers.allow(kv, `${kv.path}/data/apps/+/dev/*`, 'read');
    developers.allow(kv, `${kv.path}/metadata/apps/+/dev/*`, 'list');
  }

  private allowOverview(principal: Principal): void {
    principal.allow(this, 'sys/policies/acl/*', 'read', 'list');
    principal.allow(this, 'sys/audit', 'read', 'sudo');
    for (const path of ['sys/health', 'sys/seal-status', 'sys/metrics']) principal.allow(this, path, 'read');
  }

  private team(policy: string, team: string): Principal {
    const principal = new Principal(this, policy);
    new GithubTeamLogin(principal, { auth: this.auth, team });
    return principal;
  }
}

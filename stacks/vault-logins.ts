import { AwsAuthBackendRole } from '@cdktf/provider-vault/lib/aws-auth-backend-role';
import type { Construct } from 'constructs';
import type { Environment } from '../config/environment';
import type { AuthMethod } from '../constructs/vault/auth/auth-method';
import { AwsAuth } from '../constructs/vault/auth/aws-auth';
import { AwsLogin } from '../constructs/vault/auth/aws-login';
import { GithubActionsLogin } from '../constructs/vault/auth/github-actions-login';
import { JwtAuth } from '../constructs/vault/auth/jwt-auth';
import type { LoginProps } from '../constructs/vault/auth/login';
import { OidcAuth } from '../constructs/vault/auth/oidc-auth';
import { Duration } from '../constructs/vault/duration';
import { PersonaGroup } from '../constructs/vault/identity/persona-group';
import type { Principal } from '../constructs/vault/principal';
import { breakGlass } from '../policies/break-glass';
import { ciApply } from '../policies/ci-apply';
import { ciPlan } from '../policies/ci-plan';
import type { MountAccess } from '../policies/mounts';
import { people, type RoleHolder } from '../policies/names';
import { principalOf } from '../policies/people';
import { shareHolder } from '../policies/share-holder';
import { applyWorkflow } from './ci';
import { nameOf } from './names';

/** Logins of people, CI and break-glass. */
export function addLogins(stack: Construct, environment: Environment, mounts: MountAccess): readonly AuthMethod[] {
  const { existing, logins, issuers, region, vault } = environment;
  // An existing Vault probably has auth methods at the usual paths.
  const prefix = existing.vault ? 'strongroom-' : '';
  const name = nameOf(environment);
  // The web page of Vault is expected at port 8200.
  const host = existing.vault ? /^https:..(.+):8200$/.exec(existing.vault.address)?.[1] : vault.loadBalancer?.hostname;
  const oidc =
    logins.oidc &&
    new OidcAuth(stack, 'oidc', {
      ...(prefix && { path: `${prefix}oidc` }),
      discoveryUrl: logins.oidc.discoveryUrl,
      ...(host && { host }),
    });
  const github =
    logins.github && new JwtAuth(stack, 'github', { path: `${prefix}github`, discoveryUrl: issuers.github });
  const aws = new AwsAuth(stack, 'aws', { path: `${prefix}aws`, region, serverId: name });
  const byRole = (
    holder: RoleHolder,
    principal: Principal,
    login: Pick<LoginProps, 'token' | 'defaultPolicy'> = {},
  ) => {
    const iamRoles = logins.roleArns[holder];
    const created = iamRoles && new AwsLogin(principal, { auth: aws, iamRoles, ...login });
    if (created && existing.vault) bindByName(created, iamRoles);
    return created;
  };

  for (const person of people) {
    // Only in an existing Vault, where people have their logins already.
    if (!oidc && !logins.roleArns[person]) continue;
    const principal = principalOf[person](stack, mounts);
    const byAws = byRole(person, principal);
    const group = logins.oidc?.groups[person];
    new PersonaGroup(principal, {
      ...(oidc && group !== undefined && { oidc: { auth: oidc, group } }),
      ...(byAws && { aws: byAws }),
    });
  }
  // The owner of an existing Vault repairs it.
  if (!existing.vault) {
    byRole('break-glass', breakGlass(stack, mounts), {
      token: { ttl: Duration.minutes(15), maxTtl: Duration.hours(1) },
    });
  }
  const holderRoles = Object.values(environment.recovery?.holders ?? {}).map(({ readerRoleArn }) => readerRoleArn);
  if (holderRoles.length > 0) {
    const token = { ttl: Duration.hours(1), maxTtl: Duration.hours(1) };
    new AwsLogin(shareHolder(stack), { auth: aws, iamRoles: holderRoles, token, defaultPolicy: false });
  }

  // Terraform does not renew its token, so the token has to outlast the run.
  const plan = { token: { ttl: Duration.minutes(15), maxTtl: Duration.minutes(15) }, defaultPolicy: false };
  const apply = { token: { ttl: Duration.hours(1), maxTtl: Duration.hours(1) }, defaultPolicy: false };
  const [ciPlanner, ciApplier] = [ciPlan(stack, mounts), ciApply(stack, mounts, !existing.vault)];
  byRole('ci-plan', ciPlanner, plan);
  byRole('ci-apply', ciApplier, apply);
  if (github && logins.github) {
    const { repositoryId, planWorkflow, applyEnvironment } = logins.github;
    const job = { auth: github, audience: name, repositoryId };
    new GithubActionsLogin(ciPlanner, { ...job, ...plan, workflowRefs: [planWorkflow, applyWorkflow(planWorkflow)] });
    new GithubActionsLogin(ciApplier, {
      ...job,
      ...apply,
      environment: applyEnvironment,
      ref: 'refs/heads/main',
    });
  }
  return [oidc, github, aws].filter((auth) => auth !== undefined);
}

/** An existing Vault has no credentials to look up the IDs of roles in this account. STS reports a role without its path. */
function bindByName(login: AwsLogin, iamRoles: readonly string[]): void {
  const role = login.node.children.find((one) => one instanceof AwsAuthBackendRole)!;
  role.resolveAwsUniqueIds = false;
  role.boundIamPrincipalArns = iamRoles.map((arn) => arn.replace(/:role\/.*\//, ':role/'));
}

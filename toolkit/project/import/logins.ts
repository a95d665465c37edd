// The login constructs that can stand for a role. `roles.ts` uses one only if it writes exactly that role.
import type { Construct } from 'constructs';
import { AppRoleLogin } from '../../../constructs/vault/auth/approle-login';
import { AwsLogin } from '../../../constructs/vault/auth/aws-login';
import { GithubActionsLogin } from '../../../constructs/vault/auth/github-actions-login';
import { GitlabLogin } from '../../../constructs/vault/auth/gitlab-login';
import { KubernetesLogin } from '../../../constructs/vault/auth/kubernetes-login';
import type { Principal } from '../../../constructs/vault/principal';
import { durationOf } from './code';

// biome-ignore lint/suspicious/noExplicitAny: the constructs check their props themselves.
type Arguments = Readonly<Record<string, any>>;

export type LoginType = new (principal: Principal, props: never) => Construct;

/**
 * Returns the construct that comes closest to the arguments of a role, with its props.
 *
 * @param type Type of the auth method.
 * @throws UserError for a duration that no prop can have.
 */
export function loginFor(type: string, role: Arguments): readonly [LoginType, object] {
  const [login, props, ttl = 3600, maxTtl = 28_800] = ofType(type, role);
  const token = role['token_period']
    ? { period: durationOf(role['token_period']) }
    : { ttl: durationOf(role['token_ttl']), maxTtl: durationOf(role['token_max_ttl']) };
  const isDefault = role['token_ttl'] === ttl && role['token_max_ttl'] === maxTtl;
  const all = {
    ...props,
    token: isDefault ? undefined : token,
    defaultPolicy: role['token_no_default_policy'] && false,
  };
  return [login, Object.fromEntries(Object.entries(all).filter(([, value]) => value !== undefined))];
}

/** Also returns the default lifetime of its tokens, in seconds. */
function ofType(type: string, role: Arguments): readonly [LoginType, object, ttl?: number, maxTtl?: number] {
  if (type === 'aws') return [AwsLogin, { iamRoles: role['bound_iam_principal_arns'] }];
  if (type === 'approle')
    return [AppRoleLogin, { secretIdTtl: durationOf(role['secret_id_ttl']), cidrs: role['secret_id_bound_cidrs'] }];
  if (type === 'kubernetes') {
    const {
      bound_service_account_namespaces: namespaces,
      bound_service_account_names: serviceAccounts,
      audience,
    } = role;
    return [KubernetesLogin, { namespaces, serviceAccounts, audience: audience === 'vault' ? undefined : audience }];
  }
  const {
    repository_id: repositoryId,
    project_id: projectId,
    ref,
    environment,
    job_workflow_ref: workflows,
  } = role['bound_claims'] ?? {};
  const audience = role['bound_audiences']?.[0];
  return projectId
    ? [GitlabLogin, { audience, projectId, ref, environment }, 900, 3600]
    : [
        GithubActionsLogin,
        { audience, repositoryId, ref, environment, workflowRefs: workflows?.split(',') },
        900,
        3600,
      ];
}

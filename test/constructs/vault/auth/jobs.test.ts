import {
  GithubActionsLogin,
  type GithubActionsLoginProps,
} from '../../../../constructs/vault/auth/github-actions-login';
import { GitlabLogin, type GitlabLoginProps } from '../../../../constructs/vault/auth/gitlab-login';
import { JwtAuth } from '../../../../constructs/vault/auth/jwt-auth';
import { Principal } from '../../../../constructs/vault/principal';
import { Template } from '../../../template';

const AUDIENCE = 'https://vault.example.com';

function login(log: (principal: Principal, auth: JwtAuth) => void): Template {
  return Template.of((stack) => {
    const auth = new JwtAuth(stack, 'jobs', { path: 'shop/jobs', discoveryUrl: 'https://issuer.example.com' });
    log(new Principal(stack, 'shop-deploy'), auth);
  });
}
const github = (props: Partial<GithubActionsLoginProps>) =>
  login((principal, auth) => {
    new GithubActionsLogin(principal, { auth, audience: AUDIENCE, repositoryId: '4711', ...props });
  }).resource('vault_jwt_auth_backend_role');
const gitlab = (props: Partial<GitlabLoginProps> = {}) =>
  login((principal, auth) => {
    new GitlabLogin(principal, { auth, audience: AUDIENCE, projectId: '815', ref: 'main', ...props });
  }).resource('vault_jwt_auth_backend_role');

test('Vault verifies tokens with the public keys of their issuer', () => {
  const template = login((principal, auth) => {
    new GitlabLogin(principal, { auth, audience: AUDIENCE, projectId: '815', ref: 'main' });
  });
  expect(template.resource('vault_jwt_auth_backend')).toMatchObject({
    type: 'jwt',
    path: 'shop/jobs',
    oidc_discovery_url: 'https://issuer.example.com',
    bound_issuer: 'https://issuer.example.com',
    lifecycle: { prevent_destroy: true },
  });
});

test('a GitHub job is bound to the ID of its repository, and to every other claim given', () => {
  const workflowRef = 'example/ci/.github/workflows/deploy.yml@refs/heads/main';
  expect(github({ ref: 'refs/heads/main', environment: 'prod', workflowRefs: [workflowRef] })).toMatchObject({
    backend: 'shop/jobs',
    role_name: 'shop-deploy',
    role_type: 'jwt',
    bound_audiences: [AUDIENCE],
    bound_claims_type: 'string',
    bound_claims: {
      repository_id: '4711',
      ref: 'refs/heads/main',
      environment: 'prod',
      job_workflow_ref: workflowRef,
    },
    token_policies: ['shop-deploy'],
  });
});

test('jobs that deploy are another entity in Vault than those that plan or test', () => {
  expect(github({ environment: 'prod' })['user_claim']).toBe('sub');
  expect(gitlab()['user_claim']).not.toBe(gitlab({ environment: 'prod' })['user_claim']);
});

test.each([{ ref: 'refs/heads/main' }, { environment: 'Production EU' }])(
  'one claim besides the repository is enough: %j',
  (claims) => {
    expect(github(claims)['bound_claims']).toEqual({ repository_id: '4711', ...claims });
  },
);

test('a GitLab job is bound to the ID of its project, and to a protected ref', () => {
  expect(gitlab()).toMatchObject({
    bound_audiences: [AUDIENCE],
    bound_claims: { project_id: '815', ref: 'main', ref_protected: 'true' },
    user_claim: 'project_id',
  });
});

test('a GitLab environment must be protected', () => {
  expect(gitlab({ environment: 'prod' })['bound_claims']).toMatchObject({
    environment: 'prod',
    environment_protected: 'true',
    ref_protected: 'true',
  });
});

test('the token of a job lasts 15 minutes, and up to an hour if renewed', () => {
  expect(github({ environment: 'prod' })).toMatchObject({ token_ttl: 900, token_max_ttl: 3600 });
});

test('one principal can log in from two repositories', () => {
  const template = login((principal, auth) => {
    for (const repositoryId of ['1', '2']) {
      const role = `deploy-${repositoryId}`;
      new GithubActionsLogin(principal, {
        id: role,
        role,
        auth,
        audience: AUDIENCE,
        repositoryId,
        environment: 'prod',
      });
    }
  });
  expect(template.resources('vault_jwt_auth_backend_role')).toHaveLength(2);
});

test('a repository alone is refused, because every branch could log in', () => {
  expect(() => github({})).toThrow(
    'stack/shop-deploy/GithubActions: repositoryId: Every branch of the repository could log in. Add a ref,',
  );
});

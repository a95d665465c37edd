import { KubernetesAuth } from '../../../../constructs/vault/auth/kubernetes-auth';
import { KubernetesLogin, type KubernetesLoginProps } from '../../../../constructs/vault/auth/kubernetes-login';
import { Duration } from '../../../../constructs/vault/duration';
import { Principal } from '../../../../constructs/vault/principal';
import { Template } from '../../../template';

const role = (props: Partial<KubernetesLoginProps> = {}) =>
  Template.of((stack) => {
    const app = new Principal(stack, 'shop-read');
    new KubernetesLogin(app, { namespaces: ['shop'], serviceAccounts: ['checkout'], ...props });
  }).resource('vault_kubernetes_auth_backend_role');

test('a login attaches the policy to a role for the given accounts, with tokens for the audience `vault`', () => {
  expect(role()).toMatchObject({
    backend: 'kubernetes',
    role_name: 'shop-read',
    token_policies: ['shop-read'],
    audience: 'vault',
    bound_service_account_names: ['checkout'],
    bound_service_account_namespaces: ['shop'],
  });
});

test('an account that was deleted and created again is a new identity', () => {
  expect(role()['alias_name_source']).toBe('serviceaccount_uid');
});

test('the role can have another name than the policy', () => {
  expect(role({ role: 'checkout' })).toMatchObject({ role_name: 'checkout', token_policies: ['shop-read'] });
});

test('a token lasts an hour and is renewable up to eight, by default', () => {
  expect(role()).toMatchObject({ token_ttl: 3600, token_max_ttl: 28_800 });
  expect(role({ token: { ttl: Duration.minutes(15), maxTtl: Duration.minutes(30) } })).toMatchObject({
    token_ttl: 900,
    token_max_ttl: 1800,
  });
});

test('a periodic token has no maximum', () => {
  const periodic = role({ token: { period: Duration.hours(24) } });
  expect(periodic['token_period']).toBe(86_400);
  expect(periodic).not.toHaveProperty('token_ttl');
  expect(periodic).not.toHaveProperty('token_max_ttl');
});

test('a token has the policy `default`, unless the login excludes it', () => {
  expect(role()['token_no_default_policy']).toBe(false);
  expect(role({ defaultPolicy: false })['token_no_default_policy']).toBe(true);
});

describe('the auth method', () => {
  const auth = () =>
    Template.of((stack) => {
      new KubernetesAuth(stack, 'kubernetes');
    });
  const config = () => auth().resource('vault_kubernetes_auth_backend_config');

  test('Vault uses its own cluster and service account', () => {
    expect(config()).toMatchObject({
      kubernetes_host: 'https://kubernetes.default.svc',
      disable_local_ca_jwt: false,
    });
  });

  test('stores no reviewer token', () => {
    expect(config()).not.toHaveProperty('token_reviewer_jwt');
  });

  test('has the path that logins use by default, and Terraform refuses to replace it', () => {
    expect(auth().resource('vault_auth_backend')).toMatchObject({
      path: role()['backend'],
      lifecycle: { prevent_destroy: true },
    });
  });
});

import { AwsAuth, type AwsAuthProps } from '../../../../constructs/vault/auth/aws-auth';
import { AwsLogin, type AwsLoginProps } from '../../../../constructs/vault/auth/aws-login';
import { Duration } from '../../../../constructs/vault/duration';
import { Principal } from '../../../../constructs/vault/principal';
import { Template } from '../../../template';

const ROLE = 'arn:aws:iam::111122223333:role/eks/shop-payment';
const SSO =
  'arn:aws:iam::111122223333:role/aws-reserved/sso.amazonaws.com/eu-west-1/AWSReservedSSO_Admin_0123456789abcdef';

const aws = (login: Partial<AwsLoginProps> = {}, method: Partial<AwsAuthProps> = {}) =>
  Template.of((stack) => {
    const auth = new AwsAuth(stack, 'aws', {
      path: 'shop-aws',
      region: 'eu-west-1',
      serverId: 'vault.example.com',
      ...method,
    });
    new AwsLogin(new Principal(stack, 'shop-payment'), { auth, iamRoles: [ROLE], ...login });
  });
const role = (props: Partial<AwsLoginProps> = {}) => aws(props).resource('vault_aws_auth_backend_role');

test('a login binds IAM roles by their unique IDs, with any path', () => {
  expect(role({ iamRoles: [ROLE, SSO] })).toMatchObject({
    backend: 'shop-aws',
    role: 'shop-payment',
    auth_type: 'iam',
    bound_iam_principal_arns: [ROLE, SSO],
    resolve_aws_unique_ids: true,
    token_policies: ['shop-payment'],
  });
});

test('role name, token lifetime and the policy `default` work as for every login', () => {
  const token = { ttl: Duration.hours(1), maxTtl: Duration.hours(24) };
  expect(role({ role: 'payment', token, defaultPolicy: false })).toMatchObject({
    role: 'payment',
    token_ttl: 3600,
    token_max_ttl: 86_400,
    token_no_default_policy: true,
  });
});

test('Vault uses the STS of one region, stores no keys, and accepts only requests signed for itself', () => {
  const client = aws().resource('vault_aws_auth_backend_client');
  expect(client).toMatchObject({
    sts_region: 'eu-west-1',
    sts_endpoint: 'https://sts.eu-west-1.amazonaws.com',
    use_sts_region_from_client: false,
    iam_server_id_header_value: 'vault.example.com',
  });
  expect(Object.keys(client).filter((name) => /key|iam_endpoint/.test(name))).toEqual([]);
});

test('the metadata of a token names the session of the role', () => {
  expect(aws().resource('vault_aws_auth_backend_config_identity')).toMatchObject({
    iam_alias: 'role_id',
    iam_metadata: expect.arrayContaining(['client_arn']),
  });
});

test('Terraform refuses to replace the auth method', () => {
  expect(aws().resource('vault_auth_backend')).toMatchObject({
    type: 'aws',
    path: 'shop-aws',
    lifecycle: { prevent_destroy: true },
  });
});

import { prod } from '../../../../environments/prod';
import { SynthesizedStack } from '../../../../synth/synthesized-stack';
import type { Answer, CallOptions, Method } from '../../../../toolkit/clients/vault';
import { VaultClient } from '../../../../toolkit/clients/vault';
import type { Login } from '../../../../toolkit/clients/vault-login';
import { findLogin, proveLogin } from '../../../../toolkit/deploy/init/login';
import { restoreAfterEach } from '../../../conditions';
import { targetOf } from '../../../context';
import { parseEnvironment } from '../../../example/project';

restoreAfterEach();

const environment = parseEnvironment(prod);
const inner = new SynthesizedStack(
  {
    name: 'prod-vault',
    environment: { name: 'prod', account: '111122223333', disposable: false, production: true },
    dependencies: [],
    directory: '',
  },
  {
    resource: {
      vault_auth_backend: { aws: { type: 'aws', path: 'aws' } },
      vault_aws_auth_backend_client: {
        client: { backend: '${vault_auth_backend.aws.path}', iam_server_id_header_value: 'strongroom-prod' },
      },
      vault_aws_auth_backend_role: {
        operator: {
          backend: 'aws',
          role: 'operator',
          bound_iam_principal_arns: ['arn:aws:iam::111122223333:role/ops'],
        },
        apply: {
          backend: 'aws',
          role: 'ci-apply',
          bound_iam_principal_arns: ['arn:aws:iam::111122223333:role/deployer'],
        },
        rescue: {
          backend: 'aws',
          role: 'break-glass',
          bound_iam_principal_arns: ['arn:aws:iam::111122223333:role/platform/rescue'],
        },
      },
    },
  },
);
const find = (iamRole: string) =>
  findLogin(targetOf(environment), inner, `arn:aws:sts::111122223333:assumed-role/${iamRole}/me`) as Login;
const text = (base64: string) => Buffer.from(base64, 'base64').toString();

test('an IAM role logs in as ci-apply, or else as break-glass', () => {
  expect(find('deployer')).toMatchObject({ path: 'auth/aws/login', role: 'ci-apply' });
  expect(find('rescue')).toMatchObject({ path: 'auth/aws/login', role: 'break-glass' });
});

test('a role that cannot repair Vault is not used, and the reason names roles that can', () => {
  expect(find('ops')).toEqual({
    reason:
      'arn:aws:sts::111122223333:assumed-role/ops/me cannot log in as ci-apply or break-glass. ' +
      'Run this as arn:aws:iam::111122223333:role/deployer or arn:aws:iam::111122223333:role/platform/rescue',
  });
});

test('the request for AWS is signed for this Vault, carries no secret key, and goes to STS of the region', async () => {
  process.env['AWS_ACCESS_KEY_ID'] = 'AKIDEXAMPLE';
  process.env['AWS_SECRET_ACCESS_KEY'] = 'known-to-nobody';
  process.env['AWS_SESSION_TOKEN'] = 'session';
  const signed = await find('rescue').credentials();
  const headers = JSON.parse(text(signed['iam_request_headers']!));
  expect(text(signed['iam_request_url']!)).toBe('https://sts.ap-southeast-1.amazonaws.com/');
  expect(text(signed['iam_request_body']!)).toContain('Action=GetCallerIdentity');
  expect(headers).toMatchObject({ 'x-vault-aws-iam-server-id': 'strongroom-prod', 'x-amz-security-token': 'session' });
  expect(headers.authorization).toMatch(
    /^AWS4-HMAC-SHA256 Credential=AKIDEXAMPLE\/\d+\/ap-southeast-1\/sts\/aws4_request, SignedHeaders=[^,]*x-vault-aws-iam-server-id/,
  );
  expect(JSON.stringify(signed) + text(signed['iam_request_headers']!)).not.toContain('known-to-nobody');
});

class LoginVault extends VaultClient {
  readonly revoked: (string | undefined)[] = [];
  constructor(private readonly policies?: readonly string[]) {
    super('http://127.0.0.1:0');
  }
  override async call(_method: Method, path: string, { token }: CallOptions = {}): Promise<Answer> {
    if (path === 'auth/token/revoke-self') this.revoked.push(token);
    if (!this.policies) return { status: 400, body: { errors: ['entry for role not found'] } };
    return { status: 200, body: { auth: { client_token: 'of-login', policies: this.policies } } };
  }
}

const login: Login = { path: 'auth/aws/login', role: 'ci-apply', credentials: async () => ({}) };

test('the token of a tested login is revoked', async () => {
  const vault = new LoginVault(['ci-apply']);
  expect(await proveLogin(vault, login)).toBe('ci-apply by auth/aws/login');
  expect(vault.revoked).toEqual(['of-login']);
});

test('a login that is refused, or has other policies, is reported', async () => {
  await expect(proveLogin(new LoginVault(), login, 0)).rejects.toThrow(
    'The login as ci-apply failed: POST auth/aws/login: 400 entry',
  );
  const vault = new LoginVault(['default']);
  await expect(proveLogin(vault, login, 0)).rejects.toThrow('The login as ci-apply failed: its policies are default');
  expect(vault.revoked).toEqual(['of-login']);
});

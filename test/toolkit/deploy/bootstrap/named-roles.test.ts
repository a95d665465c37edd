import { policyJson } from '../../../../constructs/aws/policy';
import { staging } from '../../../../environments/staging';
import { NamedRoles } from '../../../../toolkit/deploy/bootstrap/named-roles';
import { synthesizeAll } from '../../../all-stacks';
import { useAws } from '../../../cli/use-aws';
import { decide } from '../../../constructs/ci/decide';
import { targetOf } from '../../../context';
import { parseEnvironment } from '../../../example/project';
import { type AwsAnswers, accountWithRoles, awsStub, noSuchEntity } from '../../../servers/aws-stub';

const environment = parseEnvironment(staging);
const everything = policyJson({ Effect: 'Allow', Action: '*', Resource: '*' });
const roles = `arn:aws:iam::${environment.account}:role`;
const done = (action: string) => ({
  body: `<${action}Response><${action}Result><Role/></${action}Result></${action}Response>`,
});
let answers: AwsAnswers;
let stub: Awaited<ReturnType<typeof awsStub>>;
beforeAll(async () => {
  stub = await awsStub(() => answers);
});
useAws(() => stub.url);
afterAll(() => stub.stop());

const requests = (action: string) =>
  stub.requests.map((body) => new URLSearchParams(body)).filter((request) => request.get('Action') === action);

test('no role is created if all exist', async () => {
  answers = { GetRole: done('GetRole') };
  expect(await new NamedRoles(targetOf(environment)).missing()).toEqual([]);
});

test('roles of the same name at another path or in another case are refused, with both ARNs', async () => {
  answers = accountWithRoles(`${roles}/Admin`, `${roles}/break-glass`, `${roles}/recovery/devops`);
  await expect(new NamedRoles(targetOf(environment)).missing()).rejects.toThrow(
    `Nothing was changed.\n${roles}/platform/break-glass cannot exist beside ${roles}/break-glass.\n` +
      `${roles}/recovery/admin cannot exist beside ${roles}/Admin.\nFor each,`,
  );
});

describe('in an account without roles', () => {
  beforeAll(async () => {
    const actions = ['CreateRole', 'CreateServiceLinkedRole', 'AttachRolePolicy', 'PutRolePolicy'];
    answers = { GetRole: noSuchEntity, ...Object.fromEntries(actions.map((action) => [action, done(action)])) };
  });
  const trustOf = (role: string) => {
    const request = requests('CreateRole').find((one) => `${one.get('Path')}${one.get('RoleName')}` === `/${role}`);
    return request!.get('AssumeRolePolicyDocument')!;
  };

  test('each role that the environment names is created once, with its path', async () => {
    const named = new NamedRoles(targetOf(environment));
    for (const role of await named.missing()) await named.create(role);
    expect(requests('CreateServiceLinkedRole').map((one) => one.get('AWSServiceName'))).toEqual([
      'autoscaling.amazonaws.com',
      'elasticloadbalancing.amazonaws.com',
    ]);
    expect(requests('CreateRole').map((one) => `${one.get('Path')}${one.get('RoleName')}`)).toEqual([
      '/platform/break-glass',
      '/platform/cluster-admin',
      '/recovery/ceremony',
      ...['admin', 'devops', 'security', 'backup-1', 'backup-2'].map((holder) => `/recovery/${holder}`),
    ]);
  });

  test('only break-glass is an administrator, and roles for recovery shares have no permissions of their own', () => {
    const attached = requests('AttachRolePolicy').map((one) => [one.get('RoleName'), one.get('PolicyArn')]);
    expect(attached).toEqual([['break-glass', 'arn:aws:iam::aws:policy/AdministratorAccess']]);
    expect(requests('PutRolePolicy').map((one) => one.get('RoleName'))).toEqual(['cluster-admin']);
  });

  /** Whether a role that may do everything by its own policies can assume another one. */
  const canAssume = (principal: string, role: string, boundary?: string) => {
    const caller = { principal: `${roles}/${principal}`, policies: [everything], boundary };
    return decide({ action: 'sts:AssumeRole', resource: `${roles}/${role}` }, caller, trustOf(role)).allowed;
  };

  test('an administrator can assume all roles, except that of the ceremony, which break-glass assumes', () => {
    for (const role of ['platform/break-glass', 'platform/cluster-admin', 'recovery/admin']) {
      expect(canAssume('administrator', role)).toBe(true);
    }
    expect(canAssume('administrator', 'recovery/ceremony')).toBe(false);
    expect(canAssume('platform/break-glass', 'recovery/ceremony')).toBe(true);
  });

  test('CI, and a role that it creates, can assume none of them, even without the permissions boundary', () => {
    for (const principal of ['strongroom-staging-ci-apply', 'strongroom-staging-x']) {
      for (const role of ['platform/break-glass', 'platform/cluster-admin', 'recovery/ceremony', 'recovery/admin']) {
        expect(canAssume(principal, role)).toBe(false);
      }
    }
  });

  test('every role that can hold the ceremony can store the shares, by assuming its role', () => {
    const { stacks } = synthesizeAll();
    const stack = (name: string) => stacks.find((one) => one.name === name)!;
    const holds = stack('staging-vault')
      .resources('vault_aws_auth_backend_role')
      .filter(({ config }) => ['ci-apply', 'break-glass'].includes(String(config['role'])))
      .flatMap(({ config }) => config['bound_iam_principal_arns'] as string[]);
    const policies = stack('staging-seal').resources('aws_secretsmanager_secret_policy');
    expect([holds.length, policies.length]).toEqual([2, 5]);
    const write = {
      action: 'secretsmanager:PutSecretValue',
      resource: `arn:aws:secretsmanager:ap-southeast-1:${environment.account}:secret:s`,
    };
    for (const arn of holds) {
      expect(canAssume(arn.slice(roles.length + 1), 'recovery/ceremony')).toBe(true);
      for (const { config } of policies) {
        const policy = String(config['policy']);
        expect(decide(write, { principal: `${roles}/recovery/ceremony` }, policy).allowed).toBe(true);
        expect(decide(write, { principal: arn, policies: [everything] }, policy).allowed).toBe(false);
      }
    }
  });
});

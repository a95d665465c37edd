import { type Caller, decide, type Request } from './decide';

/** Each test is an example of this guide. Its policies are shortened, its names are kept. */
const guide = 'https://docs.aws.amazon.com/IAM/latest/UserGuide';

const policy = (...Statement: readonly object[]) => JSON.stringify({ Version: '2012-10-17', Statement });
const allow = (Action: string | readonly string[], Resource: string | readonly string[] = '*', rest: object = {}) => ({
  ...{ Effect: 'Allow', Action, Resource },
  ...rest,
});
const deny = (Sid: string, Action: string, Resource: string | readonly string[], rest: object = {}) => ({
  ...{ Sid, Effect: 'Deny', Action, Resource },
  ...rest,
});
const to = (...AWS: readonly string[]) => ({ Principal: { AWS } });

const allowed = { allowed: true, deniedBy: [] };
const notAllowed = { allowed: false, deniedBy: [] };
const user = (name: string, account = '123456789012') => `arn:aws:iam::${account}:user/${name}`;
const inBucket = (bucket: string) => [`arn:aws:s3:::${bucket}`, `arn:aws:s3:::${bucket}/*`];
const put = (bucket: string): Request => ({ action: 's3:PutObject', resource: `arn:aws:s3:::${bucket}/file` });

describe(`${guide}/reference_policies_evaluation-logic_policy-eval-basics.html`, () => {
  const carlos: Caller = {
    principal: user('carlossalazar'),
    policies: [policy(allow('s3:*', inBucket('carlossalazar')), deny('DenyS3Logs', 's3:*', 'arn:aws:s3:::*log*'))],
  };
  const bucketPolicy = policy(allow('s3:*', inBucket('carlossalazar'), to(carlos.principal)));

  test('a denial wins over every permission', () => {
    expect(decide(put('carlossalazar-logs'), carlos)).toEqual({ allowed: false, deniedBy: ['DenyS3Logs'] });
  });

  test('one permission is enough, by the identity policy or by the resource policy', () => {
    expect(decide(put('carlossalazar'), carlos, bucketPolicy)).toEqual(allowed);
    expect(decide(put('carlossalazar'), carlos)).toEqual(allowed);
    expect(decide(put('carlossalazar'), { principal: carlos.principal }, bucketPolicy)).toEqual(allowed);
    expect(decide(put('carlossalazar'), { principal: user('other') }, bucketPolicy)).toEqual(notAllowed);
  });
});

test(`${guide}/reference_policies_evaluation-logic_AccessPolicyLanguage_Interplay.html: what no statement allows is denied`, () => {
  const reader: Caller = {
    principal: user('reader'),
    policies: [policy(allow(['iam:Get*', 'iam:List*']), deny('DenyReports', 'iam:*Report', '*'))],
  };
  const asks = (action: string) => decide({ action, resource: '*' }, reader);
  expect(asks('iam:GetRole')).toEqual(allowed);
  expect(asks('iam:CreatePolicy')).toEqual(notAllowed);
  expect(asks('iam:GetOrganizationsAccessReport')).toEqual({ allowed: false, deniedBy: ['DenyReports'] });
});

test(`${guide}/access_policies_boundaries.html: a permissions boundary limits identity policies, and grants nothing`, () => {
  const shirley = { principal: user('ShirleyRodriguez'), boundary: policy(allow(['s3:*', 'cloudwatch:*', 'ec2:*'])) };
  const policies = [policy(allow('iam:CreateUser'))];
  expect(decide({ action: 'iam:CreateUser', resource: '*' }, { ...shirley, policies })).toEqual(notAllowed);
  expect(decide({ action: 's3:ListAllMyBuckets', resource: '*' }, { ...shirley, policies })).toEqual(notAllowed);
});

describe(`${guide}/reference_policies_evaluation-logic_policy-eval-denyallow.html`, () => {
  const nothing = policy(allow('ec2:DescribeVpcs'));
  const role: Caller = { principal: 'arn:aws:iam::111122223333:role/examplerole' };
  const session = 'arn:aws:sts::111122223333:assumed-role/examplerole/session';
  const asks = (caller: Caller, ...principals: readonly string[]) =>
    decide(put('example'), caller, policy(allow('s3:*', inBucket('example'), to(...principals))));

  test('a boundary or a session policy limits what a resource policy grants to a role', () => {
    expect(asks(role, role.principal)).toEqual(allowed);
    expect(asks({ ...role, boundary: nothing }, role.principal)).toEqual(notAllowed);
    expect(asks({ ...role, session: nothing }, role.principal)).toEqual(notAllowed);
  });

  test('neither limits what a resource policy grants to a session of the role', () => {
    expect(asks({ ...role, boundary: nothing, session: nothing }, session)).toEqual(allowed);
    const boundary = policy(allow('*'), deny('Stays', 's3:PutObject', '*'));
    expect(asks({ ...role, boundary }, session)).toEqual({ allowed: false, deniedBy: ['Stays'] });
  });

  test('neither limits what a resource policy grants to a user', () => {
    const exampleuser = user('exampleuser', '111122223333');
    expect(asks({ principal: exampleuser, boundary: nothing }, exampleuser)).toEqual(allowed);
  });

  test('a key can be used only if its own policy allows it, or leaves the decision to the account', () => {
    const request = { action: 'kms:Decrypt', resource: 'arn:aws:kms:us-east-1:111122223333:key/1' };
    const caller = { ...role, policies: [policy(allow('kms:*'))] };
    const keyPolicy = (principal: string) => policy(allow('kms:*', '*', to(principal)));
    expect(decide(request, caller, keyPolicy('arn:aws:iam::111122223333:role/other'))).toEqual(notAllowed);
    expect(decide(request, caller, keyPolicy('arn:aws:iam::111122223333:root'))).toEqual(allowed);
    expect(decide(request, role, keyPolicy('arn:aws:iam::111122223333:root'))).toEqual(notAllowed);
    expect(decide(request, role, keyPolicy(role.principal))).toEqual(allowed);
  });
});

test(`${guide}/access_policies.html#policies_session: a session policy limits identity policies`, () => {
  const caller = { principal: 'arn:aws:iam::111122223333:role/examplerole', policies: [policy(allow('s3:*'))] };
  const session = policy(allow('s3:GetObject'));
  expect(decide(put('example'), { ...caller, session })).toEqual(notAllowed);
  expect(decide({ ...put('example'), action: 's3:GetObject' }, { ...caller, session })).toEqual(allowed);
});

test(`${guide}/reference_policies_evaluation-logic-cross-account.html: both accounts must allow a request`, () => {
  const principal = user('carlossalazar', '111111111111');
  const carlos = { principal, policies: [policy(allow('s3:*Object*', 'arn:aws:s3:::Production/*'))] };
  const request = { ...put('Production'), context: { 'aws:ResourceAccount': '222222222222' } };
  const bucketPolicy = (...principals: readonly string[]) =>
    policy(allow('s3:PutObject*', 'arn:aws:s3:::Production/*', to(...principals)));
  expect(decide(request, carlos, bucketPolicy(principal))).toEqual(allowed);
  expect(decide(request, carlos, bucketPolicy('111111111111', 'arn:aws:iam::111111111111:root'))).toEqual(allowed);
  expect(decide(request, carlos)).toEqual(notAllowed);
  expect(decide(request, { principal }, bucketPolicy(principal))).toEqual(notAllowed);
});

describe(`${guide}/reference_policies_elements_principal.html`, () => {
  const everyone = (Principal: unknown, name: string) =>
    policy(
      allow('s3:*', '*', { Principal, Condition: { ArnEquals: { 'aws:PrincipalArn': user(name, '444455556666') } } }),
    );

  test('a boundary does not limit what a resource policy grants to everyone with a given ARN', () => {
    const boundary = policy(allow('ec2:*'));
    const asks = (principal: string, named: unknown) =>
      decide(put('BUCKETNAME'), { principal, boundary }, everyone(named, 'user-name'));
    for (const named of ['*', { AWS: '*' }]) {
      expect(asks(user('user-name', '444455556666'), named)).toEqual(allowed);
      expect(asks(user('other', '444455556666'), named)).toEqual(notAllowed);
    }
  });

  test('a service or an identity provider gets only what a resource policy grants', () => {
    const trust = (Principal: object) => policy({ Effect: 'Allow', Principal, Action: 'sts:AssumeRole' });
    const request = { action: 'sts:AssumeRole', resource: 'arn:aws:iam::123456789012:role/role-name' };
    const service = { principal: 'ecs.amazonaws.com' };
    const services = ['ecs.amazonaws.com', 'elasticloadbalancing.amazonaws.com'];
    expect(decide(request, service, trust({ Service: services }))).toEqual(allowed);
    expect(decide(request, service, trust({ AWS: '*' }))).toEqual(notAllowed);
    const principal = 'arn:aws:iam::123456789012:saml-provider/provider-name';
    expect(decide(request, { principal }, trust({ Federated: principal }))).toEqual(allowed);
  });
});

test(`${guide}/reference_policies_elements_notprincipal.html: an exception names the session, the role and the account`, () => {
  const role = 'arn:aws:iam::444455556666:role/cross-account-read-only-role';
  const names = [
    'arn:aws:sts::444455556666:assumed-role/cross-account-read-only-role/session',
    role,
    'arn:aws:iam::444455556666:root',
  ];
  const bucket = inBucket('Bucket_AccountAudit');
  const asks = (principal: string, AWS: readonly string[]) =>
    decide(
      put('Bucket_AccountAudit'),
      { principal, policies: [policy(allow('s3:*'))] },
      policy(deny('OthersAreDenied', 's3:*', bucket, { NotPrincipal: { AWS } })),
    );
  expect(asks(role, names)).toEqual(allowed);
  expect(asks(role, names.slice(0, 2)).deniedBy).toEqual(['OthersAreDenied']);
  expect(asks('arn:aws:iam::444455556666:role/other', names).deniedBy).toEqual(['OthersAreDenied']);
});

test(`${guide}/reference_policies_elements_notaction.html: NotAction matches every other action`, () => {
  const caller = { principal: user('bob'), policies: [policy({ Effect: 'Allow', NotAction: 'iam:*', Resource: '*' })] };
  expect(decide(put('example'), caller)).toEqual(allowed);
  expect(decide({ action: 'iam:GetUser', resource: '*' }, caller)).toEqual(notAllowed);
});

test(`${guide}/reference_policies_elements_notresource.html: NotResource matches every other resource`, () => {
  const NotResource = ['arn:aws:s3:::HRBucket/Payroll', 'arn:aws:s3:::HRBucket/Payroll/*'];
  const denial = { Sid: 'OnlyPayroll', Effect: 'Deny', Action: 's3:*', NotResource };
  const caller = { principal: user('hr'), policies: [policy(allow('s3:*'), denial)] };
  expect(decide(put('HRBucket/Payroll'), caller)).toEqual(allowed);
  expect(decide(put('HRBucket/Plans'), caller).deniedBy).toEqual(['OnlyPayroll']);
});

test(`${guide}/reference_policies_elements_action.html: the names of actions are case-insensitive`, () => {
  const caller = { principal: user('bob'), policies: [policy(allow('IAM:listaccesskeys'))] };
  expect(decide({ action: 'iam:ListAccessKeys', resource: '*' }, caller)).toEqual(allowed);
});

test(`${guide}/reference_policies_elements_resource.html: a wildcard also matches slashes`, () => {
  const caller = {
    principal: user('bob'),
    policies: [policy(allow('s3:*', 'arn:aws:s3:::DOC-EXAMPLE-BUCKET/*/test/*'))],
  };
  const asks = (key: string) =>
    decide({ action: 's3:GetObject', resource: `arn:aws:s3:::DOC-EXAMPLE-BUCKET/${key}` }, caller).allowed;
  expect(['1/2/test/3/object.jpg', '/test/object.jpg'].map(asks)).toEqual([true, true]);
  expect(['1-test/object.jpg', 'test/object.jpg', '1/2/test.jpg'].map(asks)).toEqual([false, false, false]);
});

test('an unknown element and a variable are errors', () => {
  const asks = (statement: object) => () => decide(put('x'), { principal: user('x'), policies: [policy(statement)] });
  expect(asks({ ...allow('*'), Resources: '*' })).toThrow('does not implement the element Resources');
  expect(asks(allow('s3:*', 'arn:aws:s3:::x/${aws:username}'))).toThrow('contains ${aws:username}');
});

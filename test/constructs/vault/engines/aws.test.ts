import { Duration } from '../../../../constructs/vault/duration';
import { AwsEngine, type AwsEngineProps } from '../../../../constructs/vault/engines/aws-engine';
import type { AwsStatement } from '../../../../constructs/vault/engines/aws-policy';
import { Principal } from '../../../../constructs/vault/principal';
import { Template } from '../../../template';

const engine = (use: (engine: AwsEngine) => void = () => {}, props: Partial<AwsEngineProps> = {}) =>
  Template.of((stack) => {
    use(new AwsEngine(stack, 'aws', { path: 'shop/aws', region: 'ap-southeast-1', ...props }));
  });

const roleArns = ['arn:aws:iam::111122223333:role/shop/uploads'];
const session = { roleArns, ttl: Duration.hours(1) };
const uploads: AwsStatement = {
  actions: ['s3:GetObject', 's3:PutObject'],
  resources: ['arn:aws:s3:::shop-uploads/*'],
};

test('Vault gets no access keys, and Terraform refuses to replace the mount', () => {
  const { lifecycle, ...backend } = engine().resource('vault_aws_secret_backend');
  expect(backend).toEqual({
    path: 'shop/aws',
    region: 'ap-southeast-1',
    default_lease_ttl_seconds: 3600,
    max_lease_ttl_seconds: 3600,
  });
  expect(lifecycle).toEqual({ prevent_destroy: true });
});

test('a session has a role, a policy and tags, and depends on the mount', () => {
  const template = engine((aws) =>
    aws.assumedRole('uploads', {
      ...session,
      ttl: Duration.minutes(30),
      maxTtl: Duration.hours(1),
      policy: [{ ...uploads, conditions: { Bool: { 'aws:SecureTransport': 'true' } } }],
      sessionTags: { Application: 'shop' },
    }),
  );
  const role = template.resource('vault_aws_secret_backend_role');
  expect(role).toMatchObject({
    backend: 'shop/aws',
    name: 'uploads',
    credential_type: 'assumed_role',
    role_arns: roleArns,
    session_tags: { Application: 'shop' },
    default_sts_ttl: 1800,
    max_sts_ttl: 3600,
    depends_on: [expect.stringMatching(/^vault_aws_secret_backend\./)],
  });
  expect(JSON.parse(String(role['policy_document']))).toEqual({
    Version: '2012-10-17',
    Statement: [
      {
        Effect: 'Allow',
        Action: uploads.actions,
        Resource: uploads.resources,
        Condition: { Bool: { 'aws:SecureTransport': 'true' } },
      },
    ],
  });
});

test('by default, a session lives at most for its ttl, and may do all that its role may', () => {
  const template = engine((aws) => aws.assumedRole('uploads', { ...session, ttl: Duration.minutes(15) }));
  const role = template.resource('vault_aws_secret_backend_role');
  expect(role).toMatchObject({ default_sts_ttl: 900, max_sts_ttl: 900 });
  expect(role).not.toHaveProperty('policy_document');
});

test('a grant of credentials is read on one path', () => {
  const template = engine((aws) => {
    const app = new Principal(aws, 'app');
    aws.assumedRole('a', session).grantCredentials(app);
  });
  expect(template.resource('vault_policy')['policy']).toBe('path "shop/aws/creds/a" {\n  capabilities = ["read"]\n}\n');
});

test.each([
  [{ ...session, roleArns: [] }, 'roleArns: [] is too short'],
  [{ ...session, roleArns: ['arn:aws:iam::111122223333:role/*'] }, 'is not the ARN of an IAM role'],
  [{ ...session, roleArns: ['arn:aws:iam::111122223333:policy/uploads'] }, 'is not the ARN of an IAM role'],
  [{ ...session, roleArns: [...roleArns, ...roleArns] }, "uploads' is in the list twice"],
  [{ ...session, roleArns: ['arn:aws:iam::111122223333:role/aws-reserved/admin'] }, 'belongs to an AWS service'],
  [{ ...session, ttl: Duration.minutes(10) }, 'ttl: 10 minutes is too short. Use 15 minutes to 1 hour.'],
  [
    { ...session, maxTtl: Duration.minutes(30) },
    'ttl: 1 hour is longer than maxTtl, 30 minutes. Use at most 30 minutes.',
  ],
  [{ ...session, maxTtl: Duration.hours(2) }, 'maxTtl: 2 hours is too long. Use 15 minutes to 1 hour.'],
  [{ ...session, policy: [] }, 'policy: [] is too short'],
  [
    { ...session, policy: Array.from({ length: 30 }, () => uploads) },
    'policy: has 3128 characters, and AWS allows 2048. Use two roles.',
  ],
])('a session that AWS would refuse is refused (%#)', (props, message) => {
  expect(() => engine((aws) => aws.assumedRole('uploads', props), { maxTtl: Duration.hours(4) })).toThrow(message);
});

test('no session outlives the maximum of the mount', () => {
  const long = { roleArns, ttl: Duration.minutes(15), maxTtl: Duration.hours(1) };
  expect(() => engine((aws) => aws.assumedRole('uploads', long), { maxTtl: Duration.minutes(30) })).toThrow(
    "stack/aws/uploads: maxTtl: 1 hour is longer than the maximum of 'shop/aws/', 30 minutes.",
  );
});

const policy = (statement: Partial<AwsStatement>) =>
  engine((aws) => aws.assumedRole('uploads', { ...session, policy: [{ ...uploads, ...statement }] }));

test.each([
  '*',
  'arn:aws:s3:::*',
  'arn:aws:s3:::shop-*',
  'arn:aws:s3:::shop-*/*',
  'arn:aws:s3:::shop-upload?/*',
  'arn:aws:s3:*:*:shop-uploads/*',
  'arn:aws:dynamodb:ap-southeast-1:111122223333:table/*',
  'arn:aws:dynamodb:ap-southeast-1:111122223333:table/orders-*',
  'arn:aws:lambda:*:111122223333:function:orders',
  'arn:*:s3:::shop-uploads',
  'shop-uploads',
])('a policy for %s covers more than one resource, and is refused', (resource) => {
  expect(() => policy({ resources: [resource] })).toThrow(
    `stack/aws/uploads: policy.0.resources.0: '${resource}' is not the ARN of one resource.`,
  );
});

test.each([
  'arn:aws:s3:::shop-uploads',
  'arn:aws:s3:::shop-uploads/invoices/*',
  'arn:aws-cn:s3:::shop-uploads/*',
  'arn:aws:dynamodb:ap-southeast-1:111122223333:table/orders',
  'arn:aws:dynamodb:ap-southeast-1:111122223333:table/orders/index/*',
  'arn:aws:sqs:ap-southeast-1:111122223333:orders',
])('a policy for %s covers one resource', (resource) => {
  expect(() => policy({ resources: [resource] })).not.toThrow();
});

test.each(['*', 's3:*', 's3', 'S3:GetObject'])('the action %s is refused', (action) => {
  expect(() => policy({ actions: [action] })).toThrow(
    `policy.0.actions.0: '${action}' is not an action of one service.`,
  );
});

test('a statement without actions is refused', () => {
  expect(() => policy({ actions: [] })).toThrow('policy.0.actions: [] is too short');
});

test('a name or a path with a wildcard is refused', () => {
  expect(() => engine((aws) => aws.assumedRole('*', session))).toThrow(
    "stack/aws: name: '*' is not a name that Vault accepts",
  );
  expect(() => engine(() => {}, { path: 'shop/+' })).toThrow("stack/aws: path: 'shop/+' is not a path in Vault");
});

import type { Guardrail } from '../../../checks/guardrails/guardrail';
import { bucketEncryption } from '../../../checks/guardrails/rules/bucket-encryption';
import { bucketPublicAccess } from '../../../checks/guardrails/rules/bucket-public-access';
import { bucketSettings } from '../../../checks/guardrails/rules/bucket-settings';
import { bucketTls } from '../../../checks/guardrails/rules/bucket-tls';
import { bucketVersioning } from '../../../checks/guardrails/rules/bucket-versioning';
import type { Block } from '../../../synth/terraform-json';
import { findings, policy } from './findings';

/** Findings in a stack with one bucket and `companion`, which refers to the bucket by default. */
const withBucket = (guardrail: Guardrail, type: string, companion: Block) =>
  findings(guardrail, {
    resource: { aws_s3_bucket: { main: {} }, [type]: { it: { bucket: '${aws_s3_bucket.main.id}', ...companion } } },
  });
const found = ['aws_s3_bucket.main'];

test('a bucket keeps old versions of objects', () => {
  const versioning = (companion: Block) => withBucket(bucketVersioning, 'aws_s3_bucket_versioning', companion);
  const enabled = { versioning_configuration: { status: 'Enabled' } };
  expect(versioning(enabled)).toEqual([]);
  expect(versioning({ versioning_configuration: { status: 'Suspended' } })).toEqual(found);
  expect(versioning({})).toEqual(found);
  expect(versioning({ ...enabled, bucket: '${aws_s3_bucket.other.id}' })).toEqual(found);
});

test('a bucket is encrypted with a named key', () => {
  const encryption = (byDefault: Block) =>
    withBucket(bucketEncryption, 'aws_s3_bucket_server_side_encryption_configuration', {
      rule: [{ apply_server_side_encryption_by_default: byDefault }],
    });
  expect(encryption({ sse_algorithm: 'aws:kms', kms_master_key_id: '${aws_kms_key.it.arn}' })).toEqual([]);
  expect(encryption({ sse_algorithm: 'aws:kms' })).toEqual(found);
  expect(encryption({ sse_algorithm: 'AES256' })).toEqual(found);
  expect(withBucket(bucketEncryption, 'aws_s3_bucket_server_side_encryption_configuration', {})).toEqual(found);
});

test('a bucket has all four settings against public access', () => {
  const block = (companion: Block) => withBucket(bucketPublicAccess, 'aws_s3_bucket_public_access_block', companion);
  const all = {
    block_public_acls: true,
    block_public_policy: true,
    ignore_public_acls: true,
    restrict_public_buckets: true,
  };
  expect(block(all)).toEqual([]);
  expect(block({ ...all, restrict_public_buckets: false })).toEqual(found);
});

test('a bucket refuses plain HTTP', () => {
  const readers = { Effect: 'Allow', Principal: { AWS: 'arn:aws:iam::111122223333:root' }, Action: 's3:GetObject' };
  const bucketPolicy = (statement: Block) =>
    withBucket(bucketTls, 'aws_s3_bucket_policy', { policy: policy(readers, { ...deny, ...statement }) });
  const deny = {
    Effect: 'Deny',
    Principal: '*',
    Action: 's3:*',
    Resource: '${aws_s3_bucket.main.arn}/*',
    Condition: { Bool: { 'aws:SecureTransport': 'false' } },
  };
  expect(bucketPolicy({})).toEqual([]);
  expect(bucketPolicy({ Effect: 'Allow' })).toEqual(found);
  expect(bucketPolicy({ Principal: { AWS: 'arn:aws:iam::111122223333:root' } })).toEqual(found);
  expect(bucketPolicy({ Action: 's3:GetObject' })).toEqual(found);
  expect(bucketPolicy({ Condition: { Bool: { 'aws:SecureTransport': 'true' } } })).toEqual(found);
  expect(bucketPolicy({ Action: '*', Condition: { Bool: { 'aws:securetransport': [false] } } })).toEqual([]);
  expect(bucketPolicy({ Condition: { Null: { 'aws:SecureTransport': 'false' } } })).toEqual(found);
  expect(bucketPolicy({ Resource: undefined, NotResource: deny.Resource })).toEqual(found);
  expect(bucketPolicy({ Resource: '${aws_s3_bucket.main.arn}/logs/*' })).toEqual(found);
});

test('a bucket refuses changes of its policy', () => {
  const deny = { Effect: 'Deny', Principal: { AWS: '*' }, Action: ['s3:PutBucketPolicy'], Resource: '*' };
  const bucketPolicy = (statement: Block) =>
    withBucket(bucketSettings, 'aws_s3_bucket_policy', { policy: policy({ ...deny, ...statement }) });
  expect(bucketPolicy({})).toEqual([]);
  expect(bucketPolicy({ Action: 's3:PutObject' })).toEqual(found);
  expect(bucketPolicy({ Action: 'S3:put*Polic?' })).toEqual([]);
  expect(bucketPolicy({ Action: undefined, NotAction: 's3:Get*' })).toEqual([]);
  expect(bucketPolicy({ Action: undefined, NotAction: 's3:Put*' })).toEqual(found);
  expect(bucketPolicy({ Resource: '${aws_s3_bucket.main.arn}/*' })).toEqual(found);
  expect(bucketPolicy({ Resource: undefined, NotResource: '${aws_s3_bucket.main.arn}' })).toEqual(found);
  expect(bucketPolicy({ Resource: undefined, NotResource: '${aws_s3_bucket.main.arn}/*' })).toEqual([]);
  expect(bucketPolicy({ Effect: 'Allow' })).toEqual(found);
});

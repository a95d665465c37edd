import { writeStates } from '../../../constructs/ci/apply-permissions';
import { readStates } from '../../../constructs/ci/plan-permissions';
import { StateBucket, type StateBucketProps } from '../../../constructs/state/state-bucket';
import { type Block, Template } from '../../template';
import { letsThrough } from '../ci/decide';

const breakGlassRoleArn = 'arn:aws:iam::111122223333:role/break-glass';
const bucket = (props: Partial<StateBucketProps> = {}) =>
  Template.of((stack) => {
    new StateBucket(stack, 'state', { accountId: '111122223333', name: 'states', keyAlias: 'states-key', ...props });
  });
const administrator = 'arn:aws:iam::111122223333:role/administrator';
const mayIn =
  (template: Template) =>
  ([action, object]: readonly [action: string, object: string], who: string, tls = 'true') =>
    letsThrough(template.resource('aws_s3_bucket_policy')['policy'], who, {
      action,
      resource: `arn:aws:s3:::states${object}`,
      context: { 'aws:SecureTransport': tls },
    });

test('Terraform refuses to replace the bucket and its key', () => {
  for (const type of ['aws_s3_bucket', 'aws_kms_key']) {
    expect(bucket().resource(type)).toMatchObject({ lifecycle: { prevent_destroy: true } });
  }
});

test('old versions of states are kept for a year', () => {
  expect(bucket().resource('aws_s3_bucket_versioning')).toMatchObject({
    versioning_configuration: { status: 'Enabled' },
  });
  const { rule } = bucket().resource('aws_s3_bucket_lifecycle_configuration') as { rule: readonly Block[] };
  expect(rule).toHaveLength(1);
  expect(rule[0]).toMatchObject({ noncurrent_version_expiration: [{ noncurrent_days: 365 }] });
  expect(rule[0]).not.toHaveProperty('expiration');
});

test('states are encrypted by the key with the given alias', () => {
  const [key] = Object.keys(bucket().byId('aws_kms_key'));
  expect(bucket().resource('aws_kms_alias')).toMatchObject({ name: 'alias/states-key' });
  expect(bucket().resource('aws_s3_bucket_server_side_encryption_configuration')).toMatchObject({
    rule: [{ apply_server_side_encryption_by_default: { kms_master_key_id: `\${aws_kms_key.${key}.arn}` } }],
  });
});

const deletions = [
  ['s3:DeleteBucket', ''],
  ['s3:DeleteObjectVersion', '/prod/terraform.tfstate'],
  ['s3:DeleteObject', '/prod/terraform.tfstate'],
] as const;

test('nobody can delete the bucket, a state or an old version, but Terraform can delete lock files', () => {
  const may = mayIn(bucket());
  expect(deletions.filter((deletion) => may(deletion, administrator))).toEqual([]);
  expect(may(['s3:DeleteObject', '/prod/terraform.tfstate.tflock'], administrator)).toBe(true);
});

test('only the break-glass role can delete them, and it needs TLS too', () => {
  const may = mayIn(bucket({ breakGlassRoleArn }));
  expect(deletions.filter((deletion) => may(deletion, administrator))).toEqual([]);
  expect(deletions.filter((deletion) => may(deletion, breakGlassRoleArn))).toEqual(deletions);
  expect(deletions.filter((deletion) => may(deletion, breakGlassRoleArn, 'false'))).toEqual([]);
});

test('CI cannot write the state that administrators apply, or change the settings of the bucket', () => {
  const may = mayIn(bucket({ ci: { roles: 'shop-*', readOnlyState: 'prod/bootstrap.tfstate' } }));
  const ci = 'arn:aws:iam::111122223333:role/shop-apply';
  for (const [action, object] of [
    ['s3:PutObject', '/prod/bootstrap.tfstate'],
    ['s3:PutObject', '/prod/bootstrap.tfstate.tflock'],
    ['s3:PutBucketPolicy', ''],
  ] as const)
    expect([action, may([action, object], ci), may([action, object], administrator)]).toEqual([action, false, true]);
  expect(may(['s3:GetObject', '/prod/bootstrap.tfstate'], ci)).toBe(true);
  expect(may(['s3:PutObject', '/prod/network.tfstate'], ci)).toBe(true);
});

test('reading states allows no writes, and writing them allows to delete lock files only', () => {
  const location = { bucket: 'states', keyArn: 'arn:key' };
  const actions = (statements: ReturnType<typeof readStates>) => statements.flatMap(({ Action }) => Action);
  expect(actions(readStates(location))).toEqual(['s3:ListBucket', 's3:GetObject', 'kms:Decrypt']);
  expect(actions(writeStates(location))).toEqual([
    's3:PutObject',
    's3:DeleteObject',
    'kms:Encrypt',
    'kms:GenerateDataKey',
  ]);
  expect(writeStates(location).find(({ Action }) => Action === 's3:DeleteObject')?.Resource).toBe(
    'arn:aws:s3:::states/*.tflock',
  );
});

import { AwsProvider } from '@cdktf/provider-aws/lib/provider';
import { sealPermissions } from '../../../constructs/seal/seal-permissions';
import { UnsealKey } from '../../../constructs/seal/unseal-key';
import { type Block, Template } from '../../template';
import { letsThrough } from '../ci/decide';

const seal = (props: { breakGlassRoleArn?: string; replica?: boolean } = {}) =>
  Template.of((stack) => {
    const { replica, ...rest } = props;
    new UnsealKey(stack, 'seal', {
      accountId: '111122223333',
      alias: 'vault-test',
      ...rest,
      ...(replica && {
        replicaProvider: new AwsProvider(stack, 'recovery', { region: 'ap-southeast-2', alias: 'recovery' }),
      }),
    });
  });
const breakGlassRoleArn = 'arn:aws:iam::111122223333:role/break-glass';
/** Whether each of two roles can disable the key, and schedule its deletion. */
const destroyers = ({ policy }: Block) =>
  [breakGlassRoleArn, 'arn:aws:iam::111122223333:role/administrator'].filter((who) =>
    ['kms:DisableKey', 'kms:ScheduleKeyDeletion'].some((action) => letsThrough(policy, who, { action, resource: '*' })),
  );

test('Terraform refuses to replace the key', () => {
  expect(seal().resource('aws_kms_key')).toMatchObject({ lifecycle: { prevent_destroy: true } });
});

test('AWS rotates the key, and waits 30 days before it deletes it', () => {
  expect(seal().resource('aws_kms_key')).toMatchObject({ enable_key_rotation: true, deletion_window_in_days: 30 });
});

test('only the break-glass role can disable the key or schedule its deletion. Without one, nobody can', () => {
  expect(destroyers(seal().resource('aws_kms_key'))).toEqual([]);
  expect(destroyers(seal({ breakGlassRoleArn }).resource('aws_kms_key'))).toEqual([breakGlassRoleArn]);
});

test('without a recovery region, the key has no replica', () => {
  expect(seal().resource('aws_kms_key')).not.toHaveProperty('multi_region');
  expect(seal().resources('aws_kms_replica_key')).toEqual([]);
});

test('a replica has the protection and the alias of its primary key', () => {
  const template = seal({ replica: true });
  expect(template.resource('aws_kms_key')).toMatchObject({ multi_region: true });
  expect(template.resource('aws_kms_replica_key')).toMatchObject({
    provider: 'aws.recovery',
    lifecycle: { prevent_destroy: true },
    deletion_window_in_days: 30,
  });
  expect(destroyers(template.resource('aws_kms_replica_key'))).toEqual([]);
  expect(template.resources('aws_kms_alias').map(({ name, provider }) => [name, provider])).toEqual([
    ['alias/vault-test', undefined],
    ['alias/vault-test', 'aws.recovery'],
  ]);
});

test('the seal can only encrypt and decrypt with its key, and describe it', () => {
  expect(sealPermissions('arn:key')).toMatchObject({
    Effect: 'Allow',
    Action: ['kms:Encrypt', 'kms:Decrypt', 'kms:DescribeKey'],
    Resource: 'arn:key',
  });
});

import { tmpdir } from 'node:os';
import { synthesizeDeletable } from '../../synth/deletable';
import { loadProject } from '../../synth/load-project';
import { synthesizeAll } from '../all-stacks';
import { letsThrough } from '../constructs/ci/decide';
import { loadEnvironments } from '../example/project';

const deletable = (name: string) =>
  synthesizeDeletable(loadProject(), loadEnvironments().find((one) => one.name === name)!, tmpdir());
const { stacks, changed } = deletable('prod');
const resources = (type: string, from = stacks) => from.flatMap((stack) => stack.resources(type));

test('Terraform can destroy every resource', () => {
  const protectedOnes = stacks
    .flatMap((stack) => stack.allResources())
    .filter(({ config }) => {
      return (config['lifecycle'] as { prevent_destroy?: boolean } | undefined)?.prevent_destroy;
    });
  expect(protectedOnes).toEqual([]);
});

test('no policy denies the deletion of a key or an object, and requests without TLS stay denied', () => {
  const denials = [
    ...resources('aws_kms_key'),
    ...resources('aws_kms_replica_key'),
    ...resources('aws_s3_bucket_policy'),
  ]
    .flatMap(({ config }) => JSON.parse(String(config['policy'])).Statement)
    .filter(({ Effect }) => Effect === 'Deny');
  expect(new Set(denials.map(({ Sid }) => Sid))).toEqual(new Set(['OnlyOverTls']));
});

test('what was changed must be applied first: all buckets and their policies, and the keys that only break-glass can delete', () => {
  const normal = synthesizeAll().stacks.filter(({ environment }) => environment.name === 'prod');
  const config = (address: string, from: typeof stacks) =>
    from.flatMap((stack) => stack.allResources()).find((one) => one.address === address)!.config;
  for (const address of changed) expect(config(address, stacks)).not.toEqual(config(address, normal));
  const buckets = [...resources('aws_s3_bucket'), ...resources('aws_s3_bucket_policy')].map(({ address }) => address);
  expect([...changed]).toEqual(expect.arrayContaining(buckets));
  expect(resources('aws_s3_bucket').every(({ config }) => config['force_destroy'])).toBe(true);
});

test('only a disposable environment deletes recovery shares at once', () => {
  const days = (from: typeof stacks) =>
    new Set(resources('aws_secretsmanager_secret', from).map(({ config }) => config['recovery_window_in_days']));
  expect(days(stacks)).toEqual(new Set([30]));
  expect(days(deletable('local').stacks)).toEqual(new Set([0]));
});

const destroyers = [
  ['dev', 'admin'],
  ['prod', 'platform/break-glass'],
] as const;

test.each(destroyers)('in %s, %s can remove the denials, and then delete keys and objects', (name, role) => {
  const { account } = loadEnvironments().find((one) => one.name === name)!;
  const principal = `arn:aws:iam::${account}:role/${role}`;
  const normal = synthesizeAll().stacks.filter(({ environment }) => environment.name === name);
  const refused = (from: typeof stacks, type: string, ...actions: readonly string[]) =>
    resources(type, from).flatMap(({ address, config }) => {
      const [bucket] = JSON.parse(String(config['policy'])).Statement[0].Resource;
      const resource = type === 'aws_kms_key' ? `arn:aws:kms:ap-southeast-1:${account}:key/1` : `${bucket}/object`;
      return actions
        .filter((action) => !letsThrough(config['policy'], principal, { action, resource }))
        .map((action) => `${address}: ${action}`);
    });
  const later = deletable(name).stacks;
  expect(refused(normal, 'aws_kms_key', 'kms:PutKeyPolicy')).toEqual([]);
  expect(refused(later, 'aws_kms_key', 'kms:ScheduleKeyDeletion')).toEqual([]);
  expect(refused(normal, 'aws_s3_bucket_policy', 's3:DeleteObjectVersion')).not.toEqual([]);
  expect(refused(later, 'aws_s3_bucket_policy', 's3:DeleteObjectVersion', 's3:DeleteObject')).toEqual([]);
});

test.each(destroyers)('in %s, the policy of every bucket lets %s change it', (name, role) => {
  const { account } = loadEnvironments().find((one) => one.name === name)!;
  const normal = synthesizeAll().stacks.filter(({ environment }) => environment.name === name);
  for (const { config } of resources('aws_s3_bucket_policy', normal)) {
    const [resource] = JSON.parse(String(config['policy'])).Statement[0].Resource;
    const request = { action: 's3:PutBucketPolicy', resource };
    expect(letsThrough(config['policy'], `arn:aws:iam::${account}:role/${role}`, request)).toBe(true);
    expect(letsThrough(config['policy'], `arn:aws:iam::${account}:role/strongroom-${name}-apply`, request)).toBe(false);
  }
});

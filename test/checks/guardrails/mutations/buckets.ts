import { bucketEncryption } from '../../../../checks/guardrails/rules/bucket-encryption';
import { bucketLock } from '../../../../checks/guardrails/rules/bucket-lock';
import { bucketPublicAccess } from '../../../../checks/guardrails/rules/bucket-public-access';
import { bucketSettings } from '../../../../checks/guardrails/rules/bucket-settings';
import { bucketTls } from '../../../../checks/guardrails/rules/bucket-tls';
import { bucketVersioning } from '../../../../checks/guardrails/rules/bucket-versioning';
import type { Block } from '../../../../synth/terraform-json';
import { policy } from '../findings';
import { one } from './edit';
import type { Mutation } from './mutation';

const denied = { Effect: 'Deny', Principal: '*', Resource: '*' };
const plainHttp = { ...denied, Action: 's3:*', Condition: { Bool: { 'aws:SecureTransport': 'false' } } };
const changes = { ...denied, Action: 's3:PutBucketPolicy' };

const companions: Readonly<Record<string, Block>> = {
  aws_s3_bucket_versioning: { versioning_configuration: { status: 'Enabled' } },
  aws_s3_bucket_server_side_encryption_configuration: {
    rule: [{ apply_server_side_encryption_by_default: { sse_algorithm: 'aws:kms', kms_master_key_id: 'alias/state' } }],
  },
  aws_s3_bucket_public_access_block: {
    block_public_acls: true,
    block_public_policy: true,
    ignore_public_acls: true,
    restrict_public_buckets: true,
  },
  aws_s3_bucket_policy: { policy: policy(plainHttp, changes) },
};

/** Each mutation adds a bucket that lacks one protection. */
const lackingCompanions: readonly Mutation[] = [
  { seenBy: bucketVersioning, lacks: 'aws_s3_bucket_versioning' },
  { seenBy: bucketEncryption, lacks: 'aws_s3_bucket_server_side_encryption_configuration' },
  { seenBy: bucketPublicAccess, lacks: 'aws_s3_bucket_public_access_block' },
  { seenBy: bucketTls, lacks: 'aws_s3_bucket_policy', has: { policy: policy(changes) } },
  { seenBy: bucketSettings, lacks: 'aws_s3_bucket_policy', has: { policy: policy(plainHttp) } },
].map(({ seenBy, lacks, has }) => {
  const present = Object.entries({ ...companions, [lacks]: has }).filter(([, config]) => config !== undefined);
  return {
    stack: 'prod-network',
    what: `a bucket lacks a part of ${lacks}`,
    seenBy,
    edit: one('resource', {
      aws_s3_bucket: { logs: { lifecycle: { prevent_destroy: true } } },
      ...Object.fromEntries(
        present.map(([type, config]) => [type, { logs: { bucket: '${aws_s3_bucket.logs.id}', ...config } }]),
      ),
    }),
  };
});

export const bucketMutations: readonly Mutation[] = [
  ...lackingCompanions,
  {
    stack: 'prod-snapshots',
    what: 'audit logs can be deleted',
    seenBy: bucketLock,
    edit: one('resource.aws_s3_bucket_object_lock_configuration', { rule: undefined }, '/audit-logs/'),
  },
];

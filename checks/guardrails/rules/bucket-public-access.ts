import type { Guardrail } from '../guardrail';
import { bucketsWithout } from './bucket-companions';

const settings = ['block_public_acls', 'block_public_policy', 'ignore_public_acls', 'restrict_public_buckets'];

export const bucketPublicAccess: Guardrail = {
  id: 'SR-S3-03',
  title: 'Buckets block public access',
  why: 'Otherwise, one wrong statement in a bucket policy makes the bucket public.',
  sameAs: ['CKV_AWS_53', 'CKV_AWS_54', 'CKV_AWS_55', 'CKV_AWS_56', 'CKV2_AWS_6', 'AWS-0094'],
  check: (stack) =>
    bucketsWithout(
      stack,
      'aws_s3_bucket_public_access_block',
      (config) => settings.every((name) => config[name] === true),
      'Add an S3BucketPublicAccessBlock with all four settings true.',
    ),
};

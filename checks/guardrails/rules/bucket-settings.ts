import type { Guardrail } from '../guardrail';
import { bucketsWithout } from './bucket-companions';
import { denies } from './policy-statements';

export const bucketSettings: Guardrail = {
  id: 'SR-S3-06',
  title: 'Buckets refuse changes of their own policy',
  why: 'CI can change the settings of buckets. Without this denial, a stolen CI token is enough to unlock snapshots, or to copy states to another account.',
  check: (stack) =>
    bucketsWithout(
      stack,
      'aws_s3_bucket_policy',
      ({ policy }) => denies(policy, 's3:PutBucketPolicy'),
      'Create the bucket with addPrivateBucket, whose policy denies such changes.',
    ),
};

import { blocks } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';
import { bucketsWithout } from './bucket-companions';

export const bucketEncryption: Guardrail = {
  id: 'SR-S3-02',
  title: 'Buckets are encrypted with a customer managed KMS key',
  why: 'With the default encryption of S3, permission to read the bucket is enough to read its data.',
  sameAs: ['CKV_AWS_145', 'AWS-0132'],
  check: (stack) =>
    bucketsWithout(
      stack,
      'aws_s3_bucket_server_side_encryption_configuration',
      (config) =>
        blocks(config['rule'])
          .flatMap((rule) => blocks(rule['apply_server_side_encryption_by_default']))
          .some(({ sse_algorithm, kms_master_key_id }) => sse_algorithm === 'aws:kms' && Boolean(kms_master_key_id)),
      "Add an S3BucketServerSideEncryptionConfiguration with sseAlgorithm 'aws:kms' and a key.",
    ),
};

import { blocks } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';
import { bucketsWithout } from './bucket-companions';

export const bucketVersioning: Guardrail = {
  id: 'SR-S3-01',
  title: 'Buckets keep old versions of objects',
  why: 'Otherwise, a state file or snapshot that is overwritten by mistake is lost.',
  sameAs: ['CKV_AWS_21', 'AWS-0090'],
  check: (stack) =>
    bucketsWithout(
      stack,
      'aws_s3_bucket_versioning',
      (config) => blocks(config['versioning_configuration']).some(({ status }) => status === 'Enabled'),
      "Add an S3BucketVersioning with status 'Enabled'.",
    ),
};

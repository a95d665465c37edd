import { leaves } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';
import { bucketsWithout } from './bucket-companions';
import { type Statement, statements } from './policy-statements';

export const bucketTls: Guardrail = {
  id: 'SR-S3-04',
  title: 'Buckets refuse plain HTTP',
  why: 'S3 accepts plain HTTP by default.',
  check: (stack) =>
    bucketsWithout(
      stack,
      'aws_s3_bucket_policy',
      (config) => (statements(config['policy']) ?? []).some(deniesPlainHttp),
      'Add an S3BucketPolicy that denies s3:* to everyone if aws:SecureTransport is false.',
    ),
};

function deniesPlainHttp({ allows, actions, principals, conditions }: Statement): boolean {
  const plain = leaves(conditions).some(
    ({ name, value }) => name === 'aws:SecureTransport' && String(value) === 'false',
  );
  return !allows && principals.includes('*') && actions.includes('s3:*') && plain;
}

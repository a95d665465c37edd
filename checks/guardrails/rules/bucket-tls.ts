import { blocks } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';
import { bucketsWithout } from './bucket-companions';
import { coversService, type Statement, statements } from './policy-statements';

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

function deniesPlainHttp(statement: Statement): boolean {
  const { allows, principals, resources, notResources, conditions } = statement;
  const hasAllObjects = notResources.length === 0 && resources.some((arn) => /^[^/]*\/?\*$/.test(arn));
  const isForPlainHttp = conditions
    .flatMap((condition) => Object.entries(condition))
    .filter(([operator]) => /Bool|String(Equals|Like)/.test(operator))
    .flatMap(([, keys]) => blocks(keys).flatMap((block) => Object.entries(block)))
    .some(([key, value]) => key.toLowerCase() === 'aws:securetransport' && String(value) === 'false');
  return !allows && principals.includes('*') && coversService(statement, 's3') && hasAllObjects && isForPlainHttp;
}

import type { Guardrail } from '../guardrail';

export const kmsRotation: Guardrail = {
  id: 'SR-KMS-01',
  title: 'AWS rotates every symmetric KMS key',
  why: 'The longer a key is in use, the more data its leak exposes.',
  sameAs: ['CKV_AWS_7', 'AWS-0065'],
  check: (stack) =>
    stack
      .resources('aws_kms_key')
      .filter(({ config }) => (config['customer_master_key_spec'] ?? 'SYMMETRIC_DEFAULT') === 'SYMMETRIC_DEFAULT')
      .filter(({ config }) => config['enable_key_rotation'] !== true)
      .map((at) => ({ at, fix: 'Set enableKeyRotation to true.' })),
};

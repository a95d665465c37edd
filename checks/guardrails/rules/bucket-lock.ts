import { blocks } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';
import { bucketsWithout } from './bucket-companions';

export const bucketLock: Guardrail = {
  id: 'SR-S3-05',
  title: 'Snapshots and audit logs of Vault are locked against deletion',
  why: 'An attacker deletes backups before asking for a ransom, and audit logs to hide what happened.',
  check: (stack) => {
    if (stack.part !== 'snapshots') return [];
    return bucketsWithout(
      stack,
      'aws_s3_bucket_object_lock_configuration',
      (config) =>
        blocks(config['rule'])
          .flatMap((rule) => blocks(rule['default_retention']))
          .some(({ mode, days }) => Boolean(mode) && Number(days) > 0),
      'Use addLockedBucket (constructs/snapshots/locked-bucket.ts).',
    );
  },
};

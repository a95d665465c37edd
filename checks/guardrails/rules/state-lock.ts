import type { Guardrail } from '../guardrail';

export const stateLock: Guardrail = {
  id: 'SR-TF-04',
  title: 'State is locked, and encrypted with a customer managed KMS key',
  why: 'Two applies at the same time can destroy a state file. A readable one shows attackers the whole infrastructure.',
  skipsDisposable: true,
  check: (stack) => {
    const { use_lockfile, encrypt, kms_key_id } = stack.backend?.config ?? {};
    if (stack.backend?.type === 's3' && use_lockfile === true && encrypt === true && kms_key_id) return [];
    return [{ at: stack, fix: 'Use an S3Backend with use_lockfile, encrypt and kmsKeyId.' }];
  },
};

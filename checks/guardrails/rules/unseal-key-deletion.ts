import type { Guardrail } from '../guardrail';
import { denies } from './policy-statements';

const destructive = ['kms:ScheduleKeyDeletion', 'kms:DisableKey'];

export const unsealKeyDeletion: Guardrail = {
  id: 'SR-SEAL-02',
  title: 'The policy of an unseal key denies its deletion, and a deletion by Terraform waits 30 days',
  why: 'prevent_destroy stops Terraform only, not an administrator in the AWS console.',
  check: (stack) =>
    ['aws_kms_key', 'aws_kms_replica_key']
      .flatMap((type) => (stack.part === 'seal' ? stack.resources(type) : []))
      .filter(({ config }) => {
        const isDenied = destructive.every((action) => denies(config['policy'], action));
        return config['deletion_window_in_days'] !== 30 || !isDenied;
      })
      .map((at) => ({
        at,
        fix: `Deny ${destructive.join(' and ')} to everyone except the break-glass role, and set deletionWindowInDays to 30.`,
      })),
};

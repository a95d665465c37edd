import type { Guardrail } from '../guardrail';
import { statements } from './policy-statements';

const destructive = ['kms:ScheduleKeyDeletion', 'kms:DisableKey'];

export const unsealKeyDeletion: Guardrail = {
  id: 'SR-SEAL-02',
  title: 'The policy of an unseal key denies its deletion, and a deletion by Terraform waits 30 days',
  why: 'prevent_destroy stops Terraform only, not an administrator in the AWS console.',
  check: (stack) =>
    ['aws_kms_key', 'aws_kms_replica_key']
      .flatMap((type) => (stack.part === 'seal' ? stack.resources(type) : []))
      .filter(({ config }) => {
        const denied = (statements(config['policy']) ?? [])
          .filter(({ allows, principals }) => !allows && principals.includes('*'))
          .flatMap(({ actions }) => actions);
        return config['deletion_window_in_days'] !== 30 || !destructive.every((action) => denied.includes(action));
      })
      .map((at) => ({
        at,
        fix: `Deny ${destructive.join(' and ')} to everyone except the break-glass role, and set deletionWindowInDays to 30.`,
      })),
};

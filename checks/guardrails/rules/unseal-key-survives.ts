import { blocks } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const unsealKeySurvives: Guardrail = {
  id: 'SR-SEAL-01',
  title: 'Terraform refuses to delete or replace a KMS key',
  why: 'Without its unseal key, Vault loses every secret, and no backup can restore them.',
  skipsDisposable: true,
  check: (stack) =>
    ['aws_kms_key', 'aws_kms_replica_key']
      .flatMap((type) => stack.resources(type))
      .filter(({ config }) => !blocks(config['lifecycle']).some((lifecycle) => lifecycle['prevent_destroy'] === true))
      .map((at) => ({
        at,
        fix: 'Set lifecycle.preventDestroy to true. To replace an unseal key, migrate the seal first.',
      })),
};

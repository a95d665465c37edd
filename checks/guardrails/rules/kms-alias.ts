import { refersTo } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const kmsAlias: Guardrail = {
  id: 'SR-KMS-03',
  title: 'Every KMS key has an alias that begins with the name of its environment',
  why: "CI's permissions boundary protects keys by their aliases. CI could let anyone use a key without one.",
  check: (stack) => {
    const own = stack
      .resources('aws_kms_alias')
      .filter(({ config }) => String(config['name']).startsWith(`alias/strongroom-${stack.environment.name}-`));
    return ['aws_kms_key', 'aws_kms_replica_key']
      .flatMap((type) => stack.resources(type))
      .filter((key) => !own.some(({ config }) => refersTo(config['target_key_id'], key)))
      .map((at) => ({ at, fix: `Add a KmsAlias with the name alias/strongroom-${stack.environment.name}-….` }));
  },
};

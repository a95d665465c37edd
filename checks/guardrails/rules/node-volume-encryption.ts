import { type Block, blocks } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const nodeVolumeEncryption: Guardrail = {
  id: 'SR-EC2-02',
  title: 'Node volumes are encrypted with a customer managed KMS key',
  why: 'They contain logs and temporary files of pods. Scanners do not check launch templates.',
  check: (stack) =>
    stack
      .resources('aws_launch_template')
      .filter(({ config }) => {
        const volumes = blocks(config['block_device_mappings']);
        return (
          volumes.length === 0 || !volumes.every(({ ebs }) => blocks(ebs).length > 0 && blocks(ebs).every(isEncrypted))
        );
      })
      .map((at) => ({ at, fix: 'Set encrypted to true, and kmsKeyId, for every volume in blockDeviceMappings.' })),
};

/** In version 5 of the AWS provider, `encrypted` is a string in a launch template. */
function isEncrypted({ encrypted, kms_key_id }: Block): boolean {
  return String(encrypted) === 'true' && Boolean(kms_key_id);
}

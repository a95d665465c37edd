import type { SynthesizedElement } from '../../../synth/synthesized-stack';
import { blocks, refersTo } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';
import { coversAction, statements } from './policy-statements';

const autoScalingRole = ':role/aws-service-role/autoscaling.amazonaws.com/AWSServiceRoleForAutoScaling';

/** @see https://docs.aws.amazon.com/autoscaling/ec2/userguide/key-policy-requirements-EBS-encryption.html */
export const nodeVolumeKey: Guardrail = {
  id: 'SR-EC2-03',
  title: 'Auto Scaling can use the KMS key of node volumes',
  why: 'Without that permission, new nodes stop at once. The only explanation is the error Client.InternalError.',
  check: (stack) =>
    stack
      .resources('aws_launch_template')
      .filter(({ config }) =>
        blocks(config['block_device_mappings'])
          .flatMap(({ ebs }) => blocks(ebs))
          .some(({ kms_key_id }) => {
            const key = stack.resources('aws_kms_key').find((candidate) => refersTo(kms_key_id, candidate));
            return Boolean(kms_key_id) && !(key && allowsAutoScaling(key));
          }),
      )
      .map((at) => ({
        at,
        fix: 'Use a key in this stack. Its policy must allow kms:CreateGrant and kms:GenerateDataKey* to AWSServiceRoleForAutoScaling.',
      })),
};

function allowsAutoScaling({ config }: SynthesizedElement): boolean {
  const granted = (statements(config['policy']) ?? []).filter(
    ({ allows, principals }) => allows && principals.some((principal) => principal.endsWith(autoScalingRole)),
  );
  return ['kms:CreateGrant', 'kms:GenerateDataKey*'].every((action) =>
    granted.some((statement) => coversAction(statement, action)),
  );
}

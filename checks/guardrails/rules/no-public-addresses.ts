import { blocks } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const noPublicAddresses: Guardrail = {
  id: 'SR-VPC-05',
  title: 'Subnets and launch templates assign no public addresses',
  why: 'Otherwise, an instance in the wrong subnet is on the internet at once.',
  sameAs: ['CKV_AWS_130', 'CKV_AWS_88', 'AWS-0164'],
  check: (stack) => [
    ...stack
      .resources('aws_subnet')
      .filter(({ config }) => isOn(config['map_public_ip_on_launch']))
      .map((at) => ({ at, fix: 'Set mapPublicIpOnLaunch to false.' })),
    ...stack
      .resources('aws_launch_template')
      .filter(({ config }) =>
        blocks(config['network_interfaces']).some((network) => isOn(network['associate_public_ip_address'])),
      )
      .map((at) => ({ at, fix: 'Remove associatePublicIpAddress.' })),
  ],
};

/** The default is false. An expression counts as true, because Terraform may evaluate it to true. */
function isOn(flag: unknown): boolean {
  return flag !== undefined && String(flag) !== 'false';
}

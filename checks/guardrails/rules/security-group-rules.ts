import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import { type Block, blocks } from '../../../synth/terraform-json';

/** A rule of a security group, and the resource that contains it. */
export interface SecurityGroupRule {
  readonly at: SynthesizedElement;
  readonly config: Block;
}

/** Every security group rule of a stack, inline or as a separate resource. */
export function securityGroupRules(stack: SynthesizedStack): readonly SecurityGroupRule[] {
  const inline = ['aws_security_group', 'aws_default_security_group'].flatMap((type) => stack.resources(type));
  const separate = [
    'aws_security_group_rule',
    'aws_vpc_security_group_ingress_rule',
    'aws_vpc_security_group_egress_rule',
  ].flatMap((type) => stack.resources(type));
  return [
    ...inline.flatMap((at) =>
      [...blocks(at.config['ingress']), ...blocks(at.config['egress'])].map((config) => ({ at, config })),
    ),
    ...separate.map((at) => ({ at, config: at.config })),
  ];
}

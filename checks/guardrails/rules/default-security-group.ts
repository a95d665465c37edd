import { refersTo } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const defaultSecurityGroup: Guardrail = {
  id: 'SR-VPC-02',
  title: 'The default security group of a VPC has no rules',
  why: 'A resource without a security group gets the default one, whose members can all connect to each other.',
  sameAs: ['CKV2_AWS_12', 'AWS-0173'],
  check: (stack) => {
    const emptied = stack
      .resources('aws_default_security_group')
      .filter(({ config }) => isEmpty(config['ingress']) && isEmpty(config['egress']));
    return stack
      .resources('aws_vpc')
      .filter((vpc) => !emptied.some(({ config }) => refersTo(config['vpc_id'], vpc)))
      .map((at) => ({ at, fix: 'Add a DefaultSecurityGroup without rules for this VPC to the same stack.' }));
  },
};

function isEmpty(rules: unknown): boolean {
  return rules === undefined || (Array.isArray(rules) && rules.length === 0);
}

import type { Guardrail } from '../guardrail';
import { securityGroupRules } from './security-group-rules';

export const securityGroupDescriptions: Guardrail = {
  id: 'SR-VPC-03',
  title: 'Every security group and every rule in it has a description',
  why: 'Nobody dares to remove a rule that nobody can explain.',
  sameAs: ['CKV_AWS_23', 'AWS-0099', 'AWS-0124'],
  check: (stack) => {
    const groups = stack.resources('aws_security_group').map((at) => ({ at, config: at.config }));
    return [...groups, ...securityGroupRules(stack)]
      .filter(({ config }) => !config['description'])
      .map(({ at }) => ({ at, fix: 'Add a description.' }));
  },
};

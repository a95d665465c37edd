import { dataSurvives } from '../../../../checks/guardrails/rules/data-survives';
import { defaultSecurityGroup } from '../../../../checks/guardrails/rules/default-security-group';
import { logGroups } from '../../../../checks/guardrails/rules/log-groups';
import { noOpenSecurityGroup } from '../../../../checks/guardrails/rules/no-open-security-group';
import { noPublicAddresses } from '../../../../checks/guardrails/rules/no-public-addresses';
import { securityGroupDescriptions } from '../../../../checks/guardrails/rules/security-group-descriptions';
import { vpcFlowLogs } from '../../../../checks/guardrails/rules/vpc-flow-logs';
import { one } from './edit';
import type { Mutation } from './mutation';

export const networkMutations: readonly Mutation[] = [
  {
    stack: 'prod-network',
    what: 'flow logs record rejected traffic only',
    seenBy: vpcFlowLogs,
    edit: one('resource.aws_flow_log', { traffic_type: 'REJECT' }),
  },
  {
    stack: 'prod-network',
    what: 'the default security group allows traffic between its members',
    seenBy: defaultSecurityGroup,
    edit: one('resource.aws_default_security_group', {
      ingress: [{ description: 'Members', protocol: '-1', from_port: 0, to_port: 0, self: true }],
    }),
  },
  {
    stack: 'prod-network',
    what: 'a security group rule has no description',
    seenBy: securityGroupDescriptions,
    edit: one('resource.aws_vpc_security_group_ingress_rule', { description: undefined }),
  },
  {
    stack: 'dr-network',
    what: 'the VPC endpoints are open to every address',
    seenBy: noOpenSecurityGroup,
    edit: one('resource.aws_vpc_security_group_ingress_rule', { cidr_ipv4: '0.0.0.0/0' }),
  },
  {
    stack: 'dev-network',
    what: 'a subnet assigns public addresses',
    seenBy: noPublicAddresses,
    edit: one('resource.aws_subnet', { map_public_ip_on_launch: true }),
  },
  {
    stack: 'staging-network',
    what: 'logs are deleted after a month',
    seenBy: logGroups,
    edit: one('resource.aws_cloudwatch_log_group', { retention_in_days: 30 }),
  },
  {
    stack: 'prod-network',
    what: 'the VPC can be replaced',
    seenBy: dataSurvives,
    edit: one('resource.aws_vpc', { lifecycle: undefined }),
  },
];

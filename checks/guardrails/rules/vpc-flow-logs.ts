import { refersTo } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const vpcFlowLogs: Guardrail = {
  id: 'SR-VPC-01',
  title: 'Every VPC logs accepted and rejected traffic',
  why: 'Flow logs are the only record of unexpected connections to Vault.',
  sameAs: ['CKV2_AWS_11', 'AWS-0178'],
  check: (stack) => {
    const flowLogs = stack.resources('aws_flow_log').filter(({ config }) => config['traffic_type'] === 'ALL');
    return stack
      .resources('aws_vpc')
      .filter((vpc) => !flowLogs.some(({ config }) => refersTo(config['vpc_id'], vpc)))
      .map((at) => ({ at, fix: "Add a FlowLog with trafficType 'ALL' for this VPC to the same stack." }));
  },
};

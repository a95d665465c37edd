import { blocks } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const instanceMetadata: Guardrail = {
  id: 'SR-EC2-01',
  title: 'Pods cannot read the credentials of their node',
  why: 'Without IMDSv2 and a hop limit of 1, every pod has the permissions of its node.',
  sameAs: ['CKV_AWS_79', 'CKV_AWS_341', 'AWS-0130'],
  check: (stack) => [
    ...stack
      .resources('aws_launch_template')
      .filter(({ config }) => {
        const [options] = blocks(config['metadata_options']);
        return options?.['http_tokens'] !== 'required' || options['http_put_response_hop_limit'] !== 1;
      })
      .map((at) => ({ at, fix: "Set httpTokens to 'required' and httpPutResponseHopLimit to 1 in metadataOptions." })),
    ...stack
      .resources('aws_eks_node_group')
      .filter(({ config }) => blocks(config['launch_template']).length === 0)
      .map((at) => ({
        at,
        fix: 'Add a launch template to the node group. The default one of EKS has a hop limit of 2.',
      })),
  ],
};

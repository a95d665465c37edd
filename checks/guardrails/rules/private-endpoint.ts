import { type Block, blocks, isLiteral, texts } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const privateEndpoint: Guardrail = {
  id: 'SR-EKS-02',
  title: 'The Kubernetes API is private. Outside production, it can also be open to named addresses',
  why: 'With a public API server, one leaked token is enough to read every Secret in the cluster.',
  sameAs: ['CKV_AWS_38', 'CKV_AWS_39', 'AWS-0040', 'AWS-0041'],
  check: (stack) =>
    stack
      .resources('aws_eks_cluster')
      .filter(({ config }) => {
        const [vpc] = blocks(config['vpc_config']);
        return vpc?.['endpoint_private_access'] !== true || isExposed(vpc, stack.environment.production);
      })
      .map((at) => ({
        at,
        fix: 'Set endpointPrivateAccess to true and endpointPublicAccess to false. Outside production, you can name publicAccessCidrs instead.',
      })),
};

function isExposed(vpc: Block, production: boolean): boolean {
  if (vpc['endpoint_public_access'] === false) return false;
  const cidrs = texts(vpc['public_access_cidrs']);
  return production || cidrs.length === 0 || !cidrs.every((cidr) => isLiteral(cidr) && !cidr.endsWith('/0'));
}

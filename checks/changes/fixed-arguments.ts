import { vaultResources } from '../../constructs/vault/internal/kinds/lookup';
import type { FixedArguments } from '../../constructs/vault/internal/kinds/resource';
import { replacing } from '../../constructs/vault/internal/kinds/steps';

const ofAws: Readonly<Record<string, readonly FixedArguments[]>> = {
  aws_cloudwatch_log_group: [replacing('one', 'name')],
  aws_eks_cluster: [replacing('environment', 'name')],
  aws_kms_key: [replacing('key', 'multi_region')],
  aws_s3_bucket: [replacing('bucket', 'bucket')],
  aws_secretsmanager_secret: [replacing('one', 'name')],
  aws_vpc: [replacing('environment', 'cidr_block')],
};

/** Returns the arguments of a resource type that an apply cannot change. */
export function fixedArgumentsOf(type: string): readonly FixedArguments[] {
  return vaultResources.get(type)?.fixed ?? ofAws[type] ?? [];
}

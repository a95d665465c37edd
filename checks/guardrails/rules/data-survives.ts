import { type VaultResource, vaultResources } from '../../../constructs/vault/internal/kinds/lookup';
import { blocks } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

function vaultTypesWith(protection: VaultResource['protection']): readonly string[] {
  return [...vaultResources].flatMap(([type, described]) => (described.protection === protection ? type : [])).sort();
}

/**
 * Types of resources whose deletion also deletes data. A namespace contains the volumes of Vault, a mount its secrets, and an auth method its
 * logins. Without a key, encrypted data is lost. A VPC or a cluster contains all of them.
 */
const holdsData = [
  'aws_cloudwatch_log_group',
  'aws_eks_cluster',
  'aws_s3_bucket',
  'aws_secretsmanager_secret',
  'aws_vpc',
  'kubernetes_namespace_v1',
  ...vaultTypesWith('prevent_destroy'),
];

/** Types of resources that only a named approval can delete or replace. */
export const protectedTypes: readonly string[] = [
  ...holdsData,
  'aws_kms_key',
  'aws_kms_replica_key',
  ...vaultTypesWith('approval'),
];

export const dataSurvives: Guardrail = {
  id: 'SR-DATA-01',
  title: 'Terraform refuses to delete or replace a resource that holds data',
  why: 'A changed argument can force a replacement, which is easy to miss in a long plan.',
  skipsDisposable: true,
  check: (stack) =>
    holdsData
      .flatMap((type) => stack.resources(type))
      .filter(({ config }) => !blocks(config['lifecycle']).some((lifecycle) => lifecycle['prevent_destroy'] === true))
      .map((at) => ({ at, fix: 'Set lifecycle.preventDestroy to true.' })),
};

import { UserError } from '../../constructs/user-error';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { hasAssumed } from '../clients/aws';

/** @throws UserError if the caller could create the cluster, but then not use it. */
export function refuseWithoutAccess(
  caller: string,
  stacks: readonly SynthesizedStack[],
  wanted: readonly SynthesizedStack[],
): void {
  const inCluster = wanted.find((stack) => stack.uses('kubernetes'));
  const admins = stacks
    .flatMap((stack) => stack.resources('aws_eks_access_entry'))
    .filter(({ config }) => config['kubernetes_groups'] === undefined)
    .map(({ config }) => String(config['principal_arn']));
  // The owner of an existing cluster has its access entries.
  if (!inCluster || inCluster.environment.existing?.cluster || admins.some((arn) => hasAssumed(caller, arn))) return;
  throw new UserError(
    `${caller} has no access to the cluster, which ${inCluster.name} needs. Assume one of these roles first: ${admins.join(', ')}.`,
  );
}

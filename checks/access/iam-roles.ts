import { References } from '../../synth/references';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { roleLoginsOf } from './logins';

/** IAM roles with access to Vault, by ARN, and what they can do. Whoever can assume them has this access too. */
export function iamRolesOf(stacks: readonly SynthesizedStack[]): ReadonlyMap<string, readonly string[]> {
  const found = new Map<string, Set<string>>();
  const add = (arn: string, access: string) => found.set(arn, (found.get(arn) ?? new Set()).add(access));
  for (const stack of stacks) {
    const references = new References(stack);
    for (const { config } of stack.resources('aws_eks_access_policy_association')) {
      if (!String(config['policy_arn']).endsWith('/AmazonEKSClusterAdminPolicy')) continue;
      add(references.text(config['principal_arn']), 'administers the cluster');
    }
    for (const [{ config }, { at }] of roleLoginsOf(stack, references)) {
      for (const arn of references.texts(config['bound_iam_principal_arns'])) add(arn, `logs in at ${at}`);
    }
  }
  return new Map([...found].sort(([a], [b]) => (a < b ? -1 : 1)).map(([arn, access]) => [arn, [...access].sort()]));
}

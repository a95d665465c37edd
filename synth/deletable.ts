import { KmsKey } from '@cdktf/provider-aws/lib/kms-key';
import { KmsReplicaKey } from '@cdktf/provider-aws/lib/kms-replica-key';
import { S3Bucket } from '@cdktf/provider-aws/lib/s3-bucket';
import { S3BucketPolicy } from '@cdktf/provider-aws/lib/s3-bucket-policy';
import { SecretsmanagerSecret } from '@cdktf/provider-aws/lib/secretsmanager-secret';
import { type App, Aspects } from 'cdktf';
import type { Environment } from '../config/environment';
import type { Project } from '../config/project';
import { addStacks } from '../stacks/environment-stacks';
import { inFolder } from './load-project';
import { type Synthesis, synthesizeApp } from './synthesize-app';

interface Deletable extends Synthesis {
  /** Addresses of the resources that AWS or Terraform would not delete as they are. Apply them first. */
  readonly changed: ReadonlySet<string>;
}

/**
 * Synthesizes the stacks of an environment without their protection: resources can be destroyed, policies deny no deletion, and buckets are
 * emptied.
 *
 * @param outdir Not the folder of other commands: nobody must apply these stacks by mistake.
 */
export function synthesizeDeletable(project: Project, environment: Environment, outdir: string): Deletable {
  const changed = new Set<string>();
  const visit = (node: unknown) => {
    if (node instanceof KmsKey || node instanceof KmsReplicaKey || node instanceof S3BucketPolicy) {
      const policy = withoutDenials(node.policyInput!);
      if (policy === node.policyInput) return;
      node.policy = policy;
    } else if (node instanceof S3Bucket) node.forceDestroy = true;
    // Otherwise, its name would be taken for 30 days.
    else if (node instanceof SecretsmanagerSecret && environment.disposable) node.recoveryWindowInDays = 0;
    else return;
    changed.add(`${node.terraformResourceType}.${node.friendlyUniqueId}`);
  };
  const add = (app: App) => {
    inFolder(project.root, () => addStacks(app, { ...environment, disposable: true }, project));
    for (const stack of app.node.children) Aspects.of(stack).add({ visit });
  };
  return { ...synthesizeApp([environment], add, outdir), changed };
}

/** Removes all denials from a policy, except for the one of requests without TLS. */
function withoutDenials(policy: string): string {
  const { Statement, ...rest }: { readonly Statement: readonly Statement[] } = JSON.parse(policy);
  const kept = Statement.filter(({ Effect, Condition }) => Effect === 'Allow' || Condition?.Bool);
  return kept.length < Statement.length ? JSON.stringify({ ...rest, Statement: kept }) : policy;
}

interface Statement {
  readonly Effect: 'Allow' | 'Deny';
  readonly Condition?: { readonly Bool?: object };
}

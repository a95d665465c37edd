import { Aspects, S3Backend, TerraformResource, TerraformStack } from 'cdktf';
import type { Construct } from 'constructs';
import type { Environment } from '../config/environment';
import { enableConstructDependencies } from '../constructs/terraform/construct-dependencies';
import { addBoundary } from './ci';
import { stateBucket, stateKey, stateKeyAlias } from './names';

/** A stack of one environment, with its own Terraform state. */
export abstract class EnvironmentStack extends TerraformStack {
  /** @param name Last part of the stack's ID, after the name of the environment. */
  constructor(scope: Construct, environment: Environment, name: string) {
    super(scope, `${environment.name}-${name}`);
    addBackend(this, environment);
    enableConstructDependencies(this);
    Aspects.of(this).add(addBoundary(environment));
    if (environment.disposable) Aspects.of(this).add({ visit: removeProtection });
  }
}

/** Keeps the state in the environment's bucket, encrypted and locked. */
function addBackend(stack: TerraformStack, environment: Environment): void {
  const { account, region } = environment;
  const backend = new S3Backend(stack, {
    bucket: stateBucket(environment),
    key: stateKey(environment, stack.node.id),
    region,
    encrypt: true,
    kmsKeyId: `arn:aws:kms:${region}:${account}:alias/${stateKeyAlias(environment)}`,
  });
  // CDKTF 0.21 has no property for it (open-constructs/cdk-terrain#217).
  backend.addOverride('use_lockfile', true);
}

/** Constructs protect what holds data. A disposable environment has none to lose. */
function removeProtection(node: unknown): void {
  if (!(node instanceof TerraformResource) || !node.lifecycle?.preventDestroy) return;
  const { preventDestroy: _, ...lifecycle } = node.lifecycle;
  if (Object.keys(lifecycle).length > 0) node.lifecycle = lifecycle;
  else delete node.lifecycle;
}

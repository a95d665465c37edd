import { tmpdir } from 'node:os';
import { VaultProvider } from '@cdktf/provider-vault/lib/provider';
import { App, TerraformStack } from 'cdktf';
import { refusedResources } from '../../checks/changes/changed-resources';
import { recordOf } from '../../checks/changes/record';
import type { Refusal } from '../../checks/changes/refusal';
import { removedMountsAfter } from '../../checks/changes/removed-mounts';
import type { Environment } from '../../config/environment';
import { useRecord } from '../../constructs/terraform/stable-addresses';
import type { CoveredMount } from '../../policies/mounts';
import { coveredMounts, mountsIn } from '../../stacks/mounts';
import { synthesizeApp } from '../../synth/synthesize-app';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { smallProject } from '../small-project';

/** An environment whose changes the synthesis checks. */
export const environment: Environment = { ...smallProject().environments[0]!, disposable: false };

export interface Program {
  readonly stack: SynthesizedStack;
  /** Its mounts, which the policies of CI have to cover. */
  readonly mounts: readonly CoveredMount[];
}

export type Refused = Omit<Refusal, 'environment'>;

/** Returns a stack that is never synthesized, for the checks in constructors. */
export function scratchStack(): TerraformStack {
  return new TerraformStack(new App({ outdir: tmpdir() }), 'scratch');
}

/** Synthesizes what `add` adds to a plain stack. */
export function programOf(add: (stack: TerraformStack) => unknown): Program {
  return programIn((app) => {
    const stack = new TerraformStack(app, `${environment.name}-tenant-shop`);
    useRecord(stack);
    new VaultProvider(stack, 'vault', { address: 'http://127.0.0.1' });
    add(stack);
  });
}

/** Synthesizes the one stack that `add` adds. */
export function programIn(add: (app: App) => unknown): Program {
  let mounts!: readonly CoveredMount[];
  const { stacks } = synthesizeApp([environment], (app) => {
    add(app);
    mounts = coveredMounts(environment, mountsIn(app.node.findAll()));
  });
  return { stack: stacks[0]!, mounts };
}

/** Returns the mounts that the policies cover for `now`, once all its refusals are approved. */
export function coveredAfter(before: Program, now: Program): readonly CoveredMount[] {
  const approvals = refusalsOf(before, now).map(({ at }) => at);
  const removed = removedMountsAfter(recordOf([environment], [before.stack]), [now.stack], approvals);
  return [...now.mounts, ...coveredMounts(environment, [], removed[environment.name])];
}

/** Returns what the synthesis of `now` refuses, if `before` wrote the record. */
export function refusalsOf(before: Program, now: Program): readonly Refused[] {
  return refusedResources(recordOf([environment], [before.stack]).environments[environment.name]!, [now.stack]);
}

// What a person does as break-glass before a change is merged.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { refusedResources } from '../../../checks/changes/changed-resources';
import { entryOf } from '../../../checks/changes/record';
import { removalSteps } from '../../../checks/changes/steps';
import { only } from '../../../constructs/vault/internal/kinds/local';
import { applyAsBreakGlass } from '../../../constructs/vault/internal/kinds/steps';
import { SynthesizedStack } from '../../../synth/synthesized-stack';
import { encodedPath, type VaultClient } from '../../clients/vault';
import { objectsOf } from '../../deploy/destroy/state-objects';
import { VaultRemoval } from '../../deploy/destroy/vault-removal';
import type { Sandbox } from '../sandbox';

/**
 * Returns the steps that `check` showed for the changes of a stack, before they were approved.
 *
 * @param base A stack of the base, with what the rehearsal leaves out.
 * @param declared The stacks of the working tree.
 */
export function approvedSteps(base: SynthesizedStack, declared: readonly SynthesizedStack[]): readonly string[] {
  const entries = base
    .allResources()
    .filter(({ type }) => type.startsWith('vault_'))
    .map((resource) => ({ ...entryOf(base, resource), address: resource.address, type: resource.type }));
  const recorded = Object.fromEntries(entries.map((entry) => [entry.address, entry]));
  const kept = new Set(
    declared.flatMap((stack) => stack.allResources().map((resource) => stack.identityOf(resource)?.id)),
  );
  const gone = entries.filter(({ data, id }) => data && id !== undefined && !kept.has(id));
  return refusedResources({ [base.part]: recorded }, declared).flatMap(({ at, steps }) => {
    // The steps of a renaming end with the removal of the old object.
    const removed = gone.find(({ path }) => at === `${base.part}/${path}`);
    return removed ? removalSteps(removed) : steps;
  });
}

export function needsBreakGlassApply(steps: readonly string[]): boolean {
  return steps.includes(applyAsBreakGlass);
}

/**
 * Performs the steps that an apply needs first. Others concern clients, leases or real hosts, of which a rehearsal has none.
 *
 * @returns the commands that do the same
 */
export async function performSteps(vault: VaultClient, steps: readonly string[]): Promise<readonly string[]> {
  const performed: string[] = [];
  for (const step of new Set(steps)) {
    const [disable, kind, path] = /vault (secrets|auth|audit) disable '?([^\s']+)'?$/.exec(step) ?? [];
    const [allow, settings] = /vault write (\S+) deletion_allowed=true$/.exec(step) ?? [];
    if (path)
      await vault.expect('DELETE', encodedPath(`sys/${kind === 'secrets' ? 'mounts' : kind}/${path}`), { seconds: 60 });
    // The key can be left out. If it is there and this fails, the apply fails.
    if (settings) await vault.call('POST', encodedPath(settings), { body: { deletion_allowed: true } });
    const command = disable ?? allow;
    if (command) performed.push(command);
  }
  return performed;
}

/** Deletes a local stack as `strongroom destroy` does. */
export async function destroyStack(sandbox: Sandbox, token: string, stack: SynthesizedStack): Promise<void> {
  const state = JSON.parse(readFileSync(join(stack.directory, 'terraform.tfstate'), 'utf8'));
  const removal = new VaultRemoval(sandbox.client(token), objectsOf(state));
  await removal.run(() => {});
  sandbox.write(new SynthesizedStack(stack, only(stack.json, 'terraform', 'provider')));
  const terraform = sandbox.terraform(token);
  await terraform.forget(stack, [...new Set(removal.deleted.map(({ address }) => address))]);
  await terraform.apply(stack);
}

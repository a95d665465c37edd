// Terraform needs its rules for a mount until the mount has left every state, but the stack with the policies is applied first.
import { isDeepStrictEqual } from 'node:util';
import { usedMountPaths } from '../../../checks/access/mounts';
import { policiesOf } from '../../../checks/access/principals';
import { UserError } from '../../../constructs/user-error';
import { createsMount, engineKind, mountOfResource } from '../../../constructs/vault/internal/kinds/lookup';
import { removedMountsOf } from '../../../synth/record';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { EnvironmentContext } from '../../context';
import { openEnvironment } from '../../open-environment';
import { storedState } from '../../terraform/state-store';
import { objectsOf } from '../destroy/state-objects';
import { applyStacks } from './apply-stacks';
import type { Selection } from './selection';

interface StoredMount {
  readonly stack: SynthesizedStack;
  readonly path: string;
  readonly type: string;
}

/**
 * Applies stacks with the rules for all mounts of their states. Once those mounts are gone, applies the policies of the program.
 *
 * @throws UserError before anything is applied, if a saved plan drops the rules too early.
 */
export async function applyKeepingRules(
  context: EnvironmentContext,
  selection: Selection,
  approved: readonly string[],
): Promise<void> {
  const { toApply, saved } = selection;
  const vault = toApply.find(({ part }) => part === 'vault');
  // A pipeline applies saved plans, and its check has recorded each removal.
  const isRecorded = saved && !context.environment.disposable;
  const removed = vault && !isRecorded ? await unrecordedRemovals(context) : [];
  if (!vault || removed.length === 0) return applyStacks(context, selection, approved);
  const keeping = withRulesFor(context, removed);
  const keepingVault = keeping.stacks.find(({ name }) => name === vault.name)!;
  if (isDeepStrictEqual(policiesOf([vault]), policiesOf([keepingVault])))
    return applyStacks(context, selection, approved);

  const paths = [...new Set(removed.map(({ path }) => path))].join(', ');
  if (saved) {
    throw new UserError(
      `Nothing was applied. The saved plan of ${vault.name} has no rules for ${paths}, which Terraform still needs. ` +
        `Apply without --saved: npx strongroom apply ${context.environment.name}`,
    );
  }
  context.io.info(`CI keeps its rules for ${paths} while a state needs them.`);
  keeping.writeStacks();
  const counterparts = toApply.map((stack) => keeping.stacks.find(({ name }) => name === stack.name)!);
  await applyStacks(keeping, { ...selection, toApply: counterparts }, approved);
  if (!removed.every(({ stack }) => toApply.includes(stack))) return;
  context.writeStacks();
  const changed = toApply.filter(({ json }, index) => !isDeepStrictEqual(json, counterparts[index]!.json));
  await applyStacks(context, { ...selection, toApply: changed }, approved);
}

function withRulesFor(context: EnvironmentContext, removed: readonly StoredMount[]): EnvironmentContext {
  const { project, environment } = context;
  const types = Object.fromEntries(removed.map(({ path, type }) => [path, type]));
  const removedMounts = { [environment.name]: { ...types, ...removedMountsOf(project)[environment.name] } };
  return openEnvironment({ ...context, project: { ...project, removedMounts } }, environment.name);
}

/** Returns the mounts that a state uses, and that neither the program nor its record has. */
async function unrecordedRemovals(context: EnvironmentContext): Promise<readonly StoredMount[]> {
  const { stacks, project, environment } = context;
  const known = new Set([...usedMountPaths(stacks), ...Object.keys(removedMountsOf(project)[environment.name] ?? {})]);
  const stored = await Promise.all(
    stacks.filter((stack) => stack.uses('vault')).map((stack) => storedMounts(context, stack)),
  );
  return stored.flat().filter(({ path }) => !known.has(path));
}

async function storedMounts(context: EnvironmentContext, stack: SynthesizedStack): Promise<readonly StoredMount[]> {
  const { state } = await storedState(context, stack.name);
  return objectsOf(state).flatMap(({ type, attributes, inVault }) => {
    const mount = inVault && mountOfResource(type, (name) => attributes[name]?.toString());
    if (!mount) return [];
    if (mount.isAuthMethod) return { stack, path: `auth/${mount.path}`, type: mount.type };
    // In an existing Vault, the other engines belong to its owner.
    if (context.environment.existing.vault && !createsMount(type)) return [];
    return { stack, path: mount.path, type: engineKind(mount.type, attributes['options']).type };
  });
}

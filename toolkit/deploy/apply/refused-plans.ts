// Refusals that need a plan, and so the live state. docs/operation/changes.md lists them.

import { shellWord } from '../../../checks/changes/refusal';
import { protectedTypes } from '../../../checks/guardrails/rules/data-survives';
import { type Identity, identityOf, isMount, named } from '../../../constructs/terraform/identity';
import { UserError } from '../../../constructs/user-error';
import { vaultResources } from '../../../constructs/vault/internal/kinds/lookup';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Plan, ResourceChange } from '../../clients/terraform';
import { encodedPath, type VaultClient } from '../../clients/vault';
import { changedResources } from '../../review/plan/changed-resource';
import { changedAdoptions } from './changed-adoptions';

/** A resource of a plan, with the identities of its object before and after the apply. */
interface Planned extends ResourceChange {
  /** Construct path. For a resource that the program no longer has, its address. */
  readonly place: string;
  readonly was: Identity | undefined;
  readonly is: Identity | undefined;
}

/**
 * Refuses a plan that would not be applied completely, or that loses or overwrites something.
 *
 * @param approved Paths of resources that hold data, and can be deleted or replaced.
 * @param connect Called only if the plan creates or deletes something in Vault.
 * @throws UserError with a line for each reason. Nothing of the stack was applied then.
 */
export async function refusePlan(
  stack: SynthesizedStack,
  plan: Plan,
  approved: readonly string[],
  connect: () => VaultClient,
): Promise<void> {
  const all = (plan.resource_changes ?? [])
    .filter(({ address }) => !address.startsWith('data.'))
    .map((one) => withIdentities(stack, one));
  const ofPlan = [
    ...collisions(all),
    ...remounts(all),
    ...losses(stack, plan, approved),
    ...changedAdoptions(stack, all),
  ];
  const reasons =
    ofPlan.length > 0 ? ofPlan : [...(await forbiddenDeletions(all, connect)), ...(await overwrites(all, connect))];
  if (reasons.length > 0) throw new UserError(reasons.map((reason) => `${stack.name}: ${reason}`).join('\n'));
}

function withIdentities(stack: SynthesizedStack, resource: ResourceChange): Planned {
  const { address, type, change } = resource;
  const [was, is] = [change.before, change.after].map((values) =>
    values ? identityOf(named(type, values)) : undefined,
  );
  const declared = stack.at(address);
  const place = declared?.path.replace(`${stack.name}/`, '') ?? address;
  return { ...resource, place, was, is: is ?? (change.after && declared ? stack.identityOf(declared) : undefined) };
}

const does = (action: string) => (one: Planned) => one.change.actions.includes(action);

/** Terraform deletes and creates in any order, and Vault overwrites without an error. */
function collisions(all: readonly Planned[]): readonly string[] {
  const owners = new Map(all.filter(({ is }) => is).map((one) => [one.is!.id, one]));
  return all.filter(does('delete')).flatMap((old) => {
    const owner = old.was && old.change.before?.['disable_delete'] !== true ? owners.get(old.was.id) : undefined;
    if (!owner || (owner === old && old.change.actions[0] === 'delete')) return [];
    const problem = `the plan deletes the ${old.was!.label}, which ${owner.place} needs.`;
    if (owner === old) return `${problem} Remove createBeforeDestroy from it.`;
    if (owner.type !== old.type) return `${problem} Remove it in one apply, and add it in the next.`;
    return `${problem} Keep its state: call moveFromId('${old.address}') on that resource.`;
  });
}

/** CI cannot move a mount, and the policies would have the new path already. */
function remounts(all: readonly Planned[]): readonly string[] {
  return all
    .filter(does('update'))
    .filter(({ was, is }) => was && is && isMount(was.id) && was.id !== is.id)
    .map(
      ({ place, was, is }) =>
        `${place}: the ${was!.label} would become the ${is!.label}, and the apply would stop halfway. Restore the path, and add a second one.`,
    );
}

function losses(stack: SynthesizedStack, plan: Plan, approved: readonly string[]): readonly string[] {
  const lost = changedResources(stack, plan)
    .filter(({ action, type }) => (action === 'delete' || action === 'replace') && protectedTypes.includes(type))
    .map(({ path }) => `${stack.part}/${path}`)
    .filter((path) => !approved.includes(path));
  if (lost.length === 0) return [];
  const paths = [...new Set(lost)];
  return [
    `this would delete or replace ${paths.join(', ')}, with all data. ` +
      `To allow it, add ${paths.map((path) => `--approve ${shellWord(path)}`).join(' ')}.`,
  ];
}

/** Terraform deletes the roles and policies first, and would then stop at what holds the data. */
async function forbiddenDeletions(all: readonly Planned[], connect: () => VaultClient): Promise<readonly string[]> {
  const deleted = all
    .filter(does('delete'))
    .flatMap(({ type, was }) => (was && type.startsWith('vault_') && protectedTypes.includes(type) ? was : []));
  if (deleted.length === 0) return [];
  const vault = connect();
  const { status, body } = await vault.call('POST', 'sys/capabilities-self', {
    body: { paths: deleted.map(({ id }) => id) },
  });
  // A token without the policy `default` cannot ask for its capabilities.
  const isOfCi =
    status !== 200 && (await vault.call('GET', 'auth/token/lookup-self')).body?.data?.policies?.includes('ci-apply');
  const isForbidden = ({ id }: Identity) =>
    status === 200 ? !body.data[id].some((one: string) => one === 'delete' || one === 'root') : isOfCi;
  return deleted
    .filter(isForbidden)
    .map(
      ({ label }) =>
        `your token cannot delete the ${label}, so the apply would stop halfway. See "Delete what holds data" in docs/operation/changes.md.`,
    );
}

async function overwrites(all: readonly Planned[], connect: () => VaultClient): Promise<readonly string[]> {
  const created = all.filter(
    ({ type, change, is }) => change.actions.join() === 'create' && is && vaultResources.get(type)?.overwrites,
  );
  if (created.length === 0) return [];
  const vault = connect();
  const reasons: string[] = [];
  for (const { type, place, change, is } of created) {
    const { id, label, names } = is!;
    const { status, body } = await vault.call('GET', encodedPath(id), { seconds: 30 });
    // After an interrupted apply, a policy can have its planned text already.
    if (status !== 200 || (type === 'vault_policy' && body.data.policy === change.after?.['policy'])) continue;
    reasons.push(
      `Vault has the ${label}, which is not in the state, so ${place} would overwrite it. Use another name. ` +
        `To take it over as it is, write a tenant with npx strongroom import, or call adopt(this, ['${id}']). ` +
        `To replace its content, call importFrom('${type.endsWith('_policy') ? names[0] : id}') on that resource.`,
    );
  }
  return reasons;
}

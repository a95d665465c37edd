import { isDeepStrictEqual } from 'node:util';
import type { MountTypes, Project, RemovedMounts } from '../../config/project';
import { groupBy } from '../../constructs/vault/acl/group-by';
import { createsMount, vaultResources } from '../../constructs/vault/internal/kinds/lookup';
import { type ProjectRecord, typeOf } from '../../synth/record';
import { synthesize } from '../../synth/synthesize';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { usedMountPaths } from '../access/mounts';

type RecordedStack = ProjectRecord['environments'][string][string];

/** Synthesizes a project as it is after some approvals: the policies of CI keep their rules for a mount whose removal is approved. */
export function synthesizeApproved(
  given: Project,
  record: ProjectRecord,
  approvals: readonly string[],
): { readonly project: Project; readonly stacks: readonly SynthesizedStack[] } {
  const { stacks } = synthesize({ project: given });
  const project = { ...given, removedMounts: removedMountsAfter(record, stacks, approvals) };
  const isSame = isDeepStrictEqual(project.removedMounts, record.removedMounts ?? {});
  return { project, stacks: isSame ? stacks : synthesize({ project }).stacks };
}

/**
 * Returns the removed mounts of a record, with those whose removal is approved now, and those that the program only wrote into.
 * A mount that the program uses is left out.
 *
 * @param stacks Of all environments.
 * @param approvals Places of refusals, such as `tenant-shop/shop/kv`.
 */
export function removedMountsAfter(
  record: ProjectRecord,
  stacks: readonly SynthesizedStack[],
  approvals: readonly string[],
): RemovedMounts {
  const byEnvironment = [...groupBy(stacks, ({ environment }) => environment.name)].map(([name, own]) => {
    const present = usedMountPaths(own);
    const undeclared = undeclaredMounts(own[0]!.environment, Object.values(record.environments[name] ?? {}));
    const approved = own.map(({ part }) => approvedMounts(part, record.environments[name]?.[part] ?? {}, approvals));
    const all: MountTypes = Object.assign({}, record.removedMounts?.[name], undeclared, ...approved);
    const removed = Object.entries(all).filter(([path]) => !present.has(path));
    return removed.length > 0 ? { [name]: Object.fromEntries(removed.sort()) } : {};
  });
  return Object.assign({}, ...byEnvironment);
}

/** Returns the mounts that recorded resources write into, and that no stack creates. */
function undeclaredMounts(
  { existing }: SynthesizedStack['environment'],
  recorded: readonly RecordedStack[],
): MountTypes {
  const resources = recorded
    .flatMap((stack) => Object.entries(stack))
    .map(([address, { id = '' }]) => ({ type: typeOf(address), id }));
  const declared = resources
    .filter(({ type }) => createsMount(type))
    .map(({ id }) => id.replace(/^sys\/(mounts\/)?/, ''));
  const covered = [...declared, 'auth/token', `auth/${existing?.vault?.kubernetesAuth ?? 'kubernetes'}`];
  const mounts = resources.flatMap(({ type, id }) => {
    const { place, argument, identity, mountType } = vaultResources.get(type) ?? {};
    // In an existing Vault, the other engines belong to its owner.
    const hasRules = place === 'in auth method' || (place === 'in engine' && !existing?.vault);
    if (!hasRules || !mountType || covered.some((mount) => id.startsWith(`${mount}/`))) return [];
    const template = identity?.((name) => (name === argument ? '<mount>' : '<name>'));
    const endpoint = /<mount>([^<]+)/.exec(template ?? '')?.[1];
    return endpoint && id.includes(endpoint) ? [[id.slice(0, id.lastIndexOf(endpoint)), mountType]] : [];
  });
  return Object.fromEntries(mounts);
}

function approvedMounts(part: string, recorded: RecordedStack, approvals: readonly string[]): MountTypes {
  const resources = Object.entries(recorded).map(([address, resource]) => ({ ...resource, type: typeOf(address) }));
  const mounts = resources.flatMap(({ type, id, path, facts }) => {
    if (!id || !createsMount(type) || !approvals.includes(`${part}/${path}`)) return [];
    const mount = id.replace(/^sys\/(mounts\/)?/, '');
    // The record lacks the version of a KV engine, but the resources inside show it.
    const [ofContents] = resources
      .filter((inner) => inner.id?.startsWith(`${mount}/`))
      .flatMap((inner) => vaultResources.get(inner.type)?.mountType ?? []);
    const mountType = ofContents ?? facts?.['type'] ?? vaultResources.get(type)?.mountType;
    return mountType ? [[mount, String(mountType)]] : [];
  });
  return Object.fromEntries(mounts);
}

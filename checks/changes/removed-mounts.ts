import { isDeepStrictEqual } from 'node:util';
import type { MountTypes, Project, RemovedMounts } from '../../config/project';
import { groupBy } from '../../constructs/vault/acl/group-by';
import { createsMount, vaultResources } from '../../constructs/vault/internal/kinds/lookup';
import { type ProjectRecord, typeOf } from '../../synth/record';
import { synthesize } from '../../synth/synthesize';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { mountsOf } from '../access/mounts';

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
 * Returns the removed mounts of a record, with those whose removal is approved now. A mount that the program has again is left out.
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
    const present = new Set(mountsOf(own).map(({ path }) => path));
    const approved = own.map(({ part }) => approvedMounts(part, record.environments[name]?.[part] ?? {}, approvals));
    const all: MountTypes = Object.assign({}, record.removedMounts?.[name], ...approved);
    const removed = Object.entries(all).filter(([path]) => !present.has(path));
    return removed.length > 0 ? { [name]: Object.fromEntries(removed.sort()) } : {};
  });
  return Object.assign({}, ...byEnvironment);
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

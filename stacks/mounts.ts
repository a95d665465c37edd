// Finds the mounts that the policies of CI and the personas have to cover.
import { Token } from 'cdktf';
import type { IConstruct } from 'constructs';
import type { Environment } from '../config/environment';
import type { MountTypes } from '../config/project';
import { operatorCacheMount } from '../constructs/delivery/vault-secrets-operator';
import { ExistingAuth } from '../constructs/vault/auth/existing-auth';
import {
  createsMount,
  engineKind,
  mountOfResource,
  type ResourceMount,
} from '../constructs/vault/internal/kinds/lookup';
import type { CoveredMount } from '../policies/mounts';
import { inputsOf, vaultResourcesIn } from './resource-reader';

/** A mount that a construct of Strongroom or a resource of the provider uses. */
export interface UsedMount extends ResourceMount {
  readonly by: IConstruct;
  /** Whether the construct creates the mount or names its type. Otherwise, it only writes into the mount. */
  readonly isDeclared: boolean;
}

export function mountsIn(constructs: readonly IConstruct[]): readonly UsedMount[] {
  const mounts: UsedMount[] = constructs
    .filter((construct) => construct instanceof ExistingAuth)
    .map((by) => ({ by, isDeclared: true, isAuthMethod: true, path: by.path, type: by.type }));
  for (const { resource, reader } of vaultResourcesIn(constructs)) {
    const { type, argument } = inputsOf(resource);
    const mount = mountOfResource(type, (name) => reader.text(argument(name)));
    // In the namespace of the policies, the same path is another mount.
    if (!mount || argument('namespace')) continue;
    const exact = mount.isAuthMethod
      ? mount.type
      : engineKind(mount.type, { version: argument('options.version') }).type;
    mounts.push({ ...mount, type: exact, by: resource, isDeclared: createsMount(type) });
  }
  return mounts;
}

/** Whether a rule can name the mount, and no other one. */
export function isCoverable({ path, type }: ResourceMount): boolean {
  return !Token.isUnresolved(path + type) && !/[*{]|(^|\/)\+?(\/|$)/.test(path);
}

/** Returns each mount once. Vault has no mount inside another, so a declared mount replaces all others at, above or below its path. */
export function coveredMounts(
  { existing }: Environment,
  used: readonly UsedMount[],
  removed: MountTypes = {},
): readonly CoveredMount[] {
  const candidates: readonly CoveredMount[] = [
    ...used.filter(({ isDeclared }) => isDeclared),
    // In an existing Vault, the other engines belong to its owner.
    ...used.filter(({ isDeclared, isAuthMethod }) => !isDeclared && (isAuthMethod || !existing.vault)),
    { isAuthMethod: true, path: existing.vault?.kubernetesAuth ?? 'kubernetes', type: 'kubernetes' },
    // The stack that has the policies also creates the operator's key, so they must cover it beforehand.
    { isAuthMethod: false, path: operatorCacheMount, type: 'transit' },
    ...Object.entries(removed).map(([path, type]) => ({
      isAuthMethod: path.startsWith('auth/'),
      path: path.replace(/^auth\//, ''),
      type,
      isRemoved: true,
    })),
  ];
  const [taken, folders] = [new Map<string, CoveredMount>(), new Set<string>()];
  for (const { isAuthMethod, path, type, isRemoved = false } of candidates) {
    const full = isAuthMethod ? `auth/${path}` : path;
    const prefixes = full.split('/').map((_, index, segments) => segments.slice(0, index + 1).join('/'));
    if (folders.has(full) || prefixes.some((prefix) => taken.has(prefix))) continue;
    taken.set(full, { isAuthMethod, path, type, isRemoved });
    for (const prefix of prefixes) folders.add(prefix);
  }
  return [...taken.values()].filter(isCoverable);
}

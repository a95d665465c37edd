import { createsMount, type VaultResource, vaultResources } from '../../constructs/vault/internal/kinds/lookup';
import type { SynthesizedElement, SynthesizedStack } from '../../synth/synthesized-stack';
import { argumentsOf, knownText, perEnvironment, stacksByName } from './owner';

/** Vault has them from the start, so no tenant can own them. */
const builtIn = /^(auth$|(sys|identity|cubbyhole|auth\/token)(\/|$))/;

/** Where the resources of a type write. */
export type Target = Pick<VaultResource, 'place' | 'argument' | 'fallback'>;

/** Returns the API path that an element creates or writes below, such as `auth/kubernetes`. Returns undefined if it is unknown. */
export function pathOf(
  stack: SynthesizedStack,
  element: SynthesizedElement,
  { place, argument, fallback }: Target,
): string | undefined {
  const config = argumentsOf(element);
  const ofType = place === 'auth method' && config['type'];
  const path = knownText(stack, config[argument] || fallback || ofType || '');
  return path === undefined || place.endsWith('engine') ? path : `auth/${path}`;
}

/** Returns the path of the mount that a resource creates. */
export function createdMount(stack: SynthesizedStack, resource: SynthesizedElement): string | undefined {
  return createsMount(resource.type) ? pathOf(stack, resource, vaultResources.get(resource.type)!) : undefined;
}

const mountsIn = perEnvironment((stacks) =>
  stacksByName(stacks, (stack) => stack.allResources().map((resource) => createdMount(stack, resource))),
);

export interface OwnedMount {
  readonly path: string;
  /** @default - Vault creates it */
  readonly owner?: SynthesizedStack;
}

/** Returns the mount that contains a path. If `stack` and another one create it, the other one is its owner. */
export function mountAt(
  path: string,
  stack: SynthesizedStack,
  all?: readonly SynthesizedStack[],
): OwnedMount | undefined {
  const [reserved] = builtIn.exec(path) ?? [];
  if (reserved) return { path: reserved.replace(/\/$/, '') };
  const mounts = mountsIn(stack, all);
  const found = path
    .split('/')
    .map((_, index, segments) => segments.slice(0, index + 1).join('/'))
    .findLast((above) => mounts.has(above));
  if (found === undefined) return undefined;
  return { path: found, owner: mounts.get(found)!.find((one) => one !== stack) ?? stack };
}

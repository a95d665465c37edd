import { createsMount, mountOfResource } from '../../constructs/vault/internal/kinds/lookup';
import { References } from '../../synth/references';
import type { SynthesizedElement, SynthesizedStack } from '../../synth/synthesized-stack';

/** A secrets engine or an auth method. */
export interface Mount {
  /** Without slashes at its ends: `kgc`, `auth/kubernetes`. */
  readonly path: string;
  readonly type: string;
  /** Only for KV engines of a running Vault. */
  readonly kvVersion?: 1 | 2;
  /** The child namespace that the path begins with, with a slash at its end. @default - none */
  readonly namespace?: string;
}

/** Mounts that every Vault has. */
export const builtInMounts: readonly Mount[] = [
  { path: 'sys', type: 'system' },
  { path: 'identity', type: 'identity' },
  { path: 'auth/token', type: 'token' },
];

/** Returns the mount that a resource creates or writes into. */
export function mountFor({ type, config }: SynthesizedElement, references: References): Mount | undefined {
  const text = (argument: string): string | undefined =>
    config[argument] ? references.inText(String(config[argument])) : undefined;
  const mount = mountOfResource(type, text);
  return mount && { path: mount.isAuthMethod ? `auth/${mount.path}` : mount.path, type: mount.type };
}

export function mountsOf(stacks: readonly SynthesizedStack[]): readonly Mount[] {
  const found = stacks.flatMap((stack) => {
    const references = new References(stack);
    return stack
      .allResources()
      .flatMap((resource) => (createsMount(resource.type) && mountFor(resource, references)) || []);
  });
  return [...builtInMounts, ...found.sort((a, b) => (a.path < b.path ? -1 : 1))];
}

/** Returns the paths of the mounts that stacks create or write into. */
export function usedMountPaths(stacks: readonly SynthesizedStack[]): ReadonlySet<string> {
  return new Set(
    stacks.flatMap((stack) => {
      const references = new References(stack);
      return stack.allResources().flatMap((resource) => mountFor(resource, references)?.path ?? []);
    }),
  );
}

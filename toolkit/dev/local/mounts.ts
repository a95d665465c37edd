import { authKind, createsMount, engineKind, mountOfResource } from '../../../constructs/vault/internal/kinds/lookup';
import { References } from '../../../synth/references';
import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';

export interface Mount {
  /** With `auth/` for an auth method. */
  readonly path: string;
  readonly type: string;
  /** @default - no stack creates it */
  readonly resource?: SynthesizedElement;
}

export const builtInMounts: readonly Mount[] = [
  { path: 'sys', type: 'system' },
  { path: 'auth/token', type: 'token' },
];

/** Returns the mount that a resource creates or writes into, if its type tells. */
export function mountOf(stack: SynthesizedStack, resource: SynthesizedElement): Mount | undefined {
  const { type, config } = resource;
  const found = mountOfResource(type, (name) => new References(stack).texts(config[name])[0]);
  if (!found) return undefined;
  const path = `${found.isAuthMethod ? 'auth/' : ''}${found.path}`;
  if (!createsMount(type)) return { path, type: found.type };
  return { path, type: found.isAuthMethod ? found.type : engineKind(found.type, config['options']).type, resource };
}

export function isLocalMount({ path, type }: Mount): boolean {
  return (path.startsWith('auth/') ? authKind(type) : engineKind(type)).isLocal ?? false;
}

/** Returns the mounts that stacks create, and those that they expect the real Vault to have. */
export function mountsOf(stacks: readonly SynthesizedStack[]): Record<'created' | 'expected', readonly Mount[]> {
  const used = stacks.flatMap((stack) => stack.allResources().flatMap((resource) => mountOf(stack, resource) ?? []));
  const created = used.filter(({ resource }) => resource);
  const present = new Set([...created, ...builtInMounts].map(({ path }) => path));
  const lookedUp = stacks
    .flatMap((stack) => stack.data('vault_auth_backend'))
    .map(({ config }) => `auth/${config['path']}`);
  const isExistingVault = stacks.some(({ environment }) => environment.existing?.vault);
  const expected = used
    .filter((mount) => !present.has(mount.path) && isLocalMount(mount) && isPlainPath(mount.path))
    .filter(({ path }) => isExistingVault || lookedUp.includes(path));
  return { created, expected: [...new Map(expected.map((mount) => [mount.path, mount])).values()] };
}

/** Whether a path has no expression, and cannot lead out of the folder that it begins with. */
export function isPlainPath(path: string): boolean {
  return !/[{%?#\\]|(^|\/)\.\.(\/|$)/.test(path);
}

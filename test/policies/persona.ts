import { tmpdir } from 'node:os';
import { TerraformStack, Testing } from 'cdktf';
import type { Construct } from 'constructs';
import type { Principal } from '../../constructs/vault/principal';
import { type CoveredMount, MountAccess } from '../../policies/mounts';

export type Maker = (scope: Construct, mounts: MountAccess) => Principal;

/** Returns a persona with its rules for some mounts. */
export function personaFor(make: Maker, mounts: readonly CoveredMount[]): Principal {
  const access = new MountAccess();
  const principal = make(new TerraformStack(Testing.app({ outdir: tmpdir() }), 'stack'), access);
  access.cover(mounts);
  return principal;
}

/** @param types By path, such as `shop/kv` or `auth/approle`. */
export function mountsWith(types: Readonly<Record<string, string>>): readonly CoveredMount[] {
  return Object.entries(types).map(([path, type]) => ({
    isAuthMethod: path.startsWith('auth/'),
    path: path.replace(/^auth\//, ''),
    type,
  }));
}

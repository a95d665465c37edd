import { type Identity, identityOf, named } from '../../../constructs/terraform/identity';
import type { State } from '../../terraform/state-store';

/** An object that a Terraform state manages. */
export interface StateObject {
  readonly address: string;
  readonly type: string;
  /** Name of its provider, such as `vault`. */
  readonly provider: string;
  readonly attributes: Readonly<Record<string, unknown>>;
  /** Absent with a second block of its provider, which can be for another server. */
  readonly identity: Identity | undefined;
  /** Whether it is in the Vault of the environment, and in no namespace of its own. */
  readonly inVault: boolean;
}

export function objectsOf(state: State | undefined): readonly StateObject[] {
  const managed = state?.resources?.filter(({ mode }) => mode === 'managed') ?? [];
  return managed.flatMap(({ module, type, name, provider: block = '', instances }) => {
    const [, provider = type.split('_')[0]!, alias] = /([^/"]+)"\](\..+)?$/.exec(block) ?? [];
    return instances.map(({ index_key: key, attributes = {} }) => ({
      address: `${module ? `${module}.` : ''}${type}.${name}${key === undefined ? '' : `[${JSON.stringify(key)}]`}`,
      type,
      provider,
      attributes,
      identity: alias ? undefined : identityOf(named(type, attributes)),
      inVault: provider === 'vault' && !alias && !attributes['namespace'],
    }));
  });
}

/** Path below which an engine or an auth method answers: `shop/kv/`, `auth/approle/`. Undefined for other objects. */
export function prefixOf({ type, identity, inVault }: StateObject): string | undefined {
  if (!inVault || type === 'vault_generic_endpoint') return undefined;
  const [, kind, path] = /^sys\/(mounts|auth)\/(.+)$/.exec(identity?.id ?? '') ?? [];
  return path && `${kind === 'auth' ? 'auth/' : ''}${path}/`;
}

/** Whether Vault deletes an object together with one of these mounts. */
export function isBelow(prefixes: readonly string[], { type, identity, attributes, inVault }: StateObject): boolean {
  const mount = `${type.includes('_auth_backend') ? 'auth/' : ''}${attributes['backend'] ?? attributes['mount'] ?? ''}/`;
  // The settings of a mount are at `sys/mounts/<mount>/tune`.
  const path = identity?.id.replace(/^sys\/(mounts\/|(?=auth\/))/, '') ?? mount;
  return inVault && prefixes.some((prefix) => path.startsWith(prefix));
}

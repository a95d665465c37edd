// Finds the description of a type of mount, and of a resource type of the provider.
import {
  type CompleteAuthKind,
  type CompleteEngineKind,
  unknownAuthKind,
  withAuthDefaults,
  withEngineDefaults,
} from './defaults';
import { authKinds, engineKinds } from './index';
import type { AuthKind, EngineKind } from './kind';
import type { Arguments, Place, ReadName, ResourceDescription } from './resource';
import { replacing } from './steps';

function byType<Kind extends EngineKind | AuthKind>(kinds: readonly Kind[]): ReadonlyMap<string, Kind> {
  return new Map(kinds.flatMap((kind) => [kind.type, ...(kind.otherTypes ?? [])].map((type) => [type, kind] as const)));
}

const engines = byType(engineKinds.map(withEngineDefaults));
const authMethods = byType(authKinds.map(withAuthDefaults));

/**
 * Returns the description of a secrets engine, or the cautious default.
 *
 * @param options Options of the mount. Vault lists both versions of KV as `kv`, with the option `version`.
 */
export function engineKind(type: string, options?: unknown): CompleteEngineKind {
  const version = (options as Arguments | undefined)?.['version'];
  return engines.get(`${type}-v${version}`) ?? engines.get(type) ?? withEngineDefaults({ type });
}

/** Returns the description of an auth method, or the cautious default. */
export function authKind(type: string): CompleteAuthKind {
  return authMethods.get(type) ?? withAuthDefaults(unknownAuthKind(type));
}

export function isDescribedAuthType(type: string): boolean {
  return authMethods.has(type);
}

/** The description of a resource type, with all that follows from its kind. */
export interface VaultResource extends ResourceDescription {
  readonly place: Place;
  /** Empty if it names no mount or object. */
  readonly argument: string;
  /** The provider's default for that argument. */
  readonly fallback?: string | undefined;
  /** Type of the mount that it creates or writes into. @default - any type, or it is outside all mounts */
  readonly mountType?: string | undefined;
  /** Whether it is a role of an auth method, or a user, group or certificate in its place. */
  readonly isLogin: boolean;
}

/** By type, for example `vault_mount`. A test compares it with the schema of the provider. */
export const vaultResources: ReadonlyMap<string, VaultResource> = new Map(
  [...engineKinds, ...authKinds].flatMap((kind) => [
    ...Object.entries(kind.mountedBy ?? {}).map(([type, given]) => [type, mounting(kind, given)] as const),
    ...Object.entries(kind.resources ?? {}).map(([type, given]) => [type, inside(kind, given)] as const),
  ]),
);

function isAuthKind(kind: EngineKind | AuthKind): kind is AuthKind {
  return 'roleFolders' in kind;
}

function fromKind(kind: EngineKind | AuthKind): Pick<VaultResource, 'fallback' | 'mountType' | 'enterprise'> {
  const mountType = 'builtIn' in kind ? undefined : kind.type;
  return { fallback: kind.defaultPath, mountType, enterprise: kind.enterprise ?? false };
}

function mounting(kind: EngineKind | AuthKind, given: ResourceDescription): VaultResource {
  const { argument = 'path', place = isAuthKind(kind) ? 'auth method' : 'engine', fixed = [] } = given;
  const isEngine = place === 'engine';
  return {
    ...fromKind(kind),
    place,
    argument,
    isLogin: false,
    noun: isEngine ? 'mount' : 'auth method',
    identity: (read) => `sys/${isEngine ? 'mounts' : 'auth'}/${read(argument, kind.defaultPath)}`,
    protection: 'prevent_destroy',
    // The resource also has the settings of the auth method.
    setsPermissions: isAuthKind(kind),
    ...given,
    fixed: [replacing(isEngine ? 'secrets engine' : 'auth method', 'type', 'local'), ...fixed],
  };
}

function inside(kind: EngineKind | AuthKind, given: ResourceDescription): VaultResource {
  const isAuth = isAuthKind(kind);
  const { argument = kind.mountArgument ?? 'backend', path, name } = given;
  const identity = (read: ReadName): string =>
    `${isAuth ? 'auth/' : ''}${read(argument, kind.defaultPath)}/${path}${name ? `/${read(name)}` : ''}`;
  return {
    ...fromKind(kind),
    place: isAuth ? 'in auth method' : 'builtIn' in kind ? 'platform' : 'in engine',
    argument,
    isLogin: isAuth && kind.roleFolders.includes(path ?? ''),
    ...(path && { identity }),
    ...given,
  };
}

/** Whether resources of this type create a secrets engine or an auth method. */
export function createsMount(resourceType: string): boolean {
  const place = vaultResources.get(resourceType)?.place;
  return place === 'engine' || place === 'auth method';
}

/** Returns the resource types that write to a place. */
export function typesAt(place: Place): readonly string[] {
  return [...vaultResources].flatMap(([type, resource]) => (resource.place === place ? type : []));
}

/** The mount that a resource creates or writes into. */
export interface ResourceMount {
  readonly isAuthMethod: boolean;
  /** Without `auth/`, and without slashes at its ends. */
  readonly path: string;
  readonly type: string;
}

/**
 * Returns the mount of a resource, if its type tells the type of the mount. All spellings of a mount have the same result.
 *
 * @param text Returns an argument as text, if it is set.
 */
export function mountOfResource(
  resourceType: string,
  text: (argument: string) => string | undefined,
): ResourceMount | undefined {
  const resource = vaultResources.get(resourceType);
  if (!resource) return undefined;
  const { place, argument, fallback, mountType } = resource;
  const type = (createsMount(resourceType) && text('type')) || mountType;
  if (type === undefined) return undefined;
  const path = (text(argument) || fallback || type).replace(/^\/+|\/+$/g, '');
  return { isAuthMethod: place !== 'engine' && place !== 'in engine', path, type };
}

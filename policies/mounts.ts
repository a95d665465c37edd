import type { EngineRules } from '../constructs/vault/internal/kinds/kind';
import { authKind, engineKind, type ResourceMount } from '../constructs/vault/internal/kinds/lookup';
import type { PathRules } from '../constructs/vault/internal/kinds/paths';
import type { Principal } from '../constructs/vault/principal';

/** A secrets engine or an auth method that the policies of CI and the personas cover. */
export interface CoveredMount extends ResourceMount {
  /** Whether the program no longer has it. A state can still have it. @default false */
  readonly isRemoved?: boolean;
}

/** Returns the rules for one mount, with full paths. */
export type MountRules = (mount: CoveredMount) => PathRules;

/** Gives principals their rules for each mount. Principals come first, because `extend` can add mounts after all stacks exist. */
export class MountAccess {
  private readonly wanted: ((mount: CoveredMount) => void)[] = [];

  /** Gives rules for the mounts of the program. */
  grant(principal: Principal, ...rules: readonly MountRules[]): void {
    this.wanted.push((mount) => mount.isRemoved || allow(principal, mount, rules));
  }

  /** Also gives them for removed mounts: the stack with the policies is applied before the stack that had the mount. */
  grantForTerraform(principal: Principal, ...rules: readonly MountRules[]): void {
    this.wanted.push((mount) => allow(principal, mount, rules));
  }

  /** Adds the rules of all grants so far to their policies. */
  cover(mounts: readonly CoveredMount[]): void {
    for (const mount of mounts) for (const add of this.wanted) add(mount);
  }
}

function allow(principal: Principal, mount: CoveredMount, rules: readonly MountRules[]): void {
  for (const [path, capabilities] of rules.flatMap((rulesOf) => Object.entries(rulesOf(mount)))) {
    principal.allow(principal, path, ...capabilities);
  }
}

/** Selects rules from the description of each engine. They name the mount, because a wildcard could match an engine of KV version 1. */
export function inEngines(purpose: keyof EngineRules): MountRules {
  return ({ isAuthMethod, path, type }) => (isAuthMethod ? {} : below(path, engineKind(type).rules[purpose] ?? {}));
}

/** The paths of an auth method that policies name. */
type AuthPaths = Pick<ReturnType<typeof authKind>, 'roleFolders' | 'hasNestedNames' | 'settings' | 'alsoRead'>;

/**
 * Paths that most auth methods have. Their rules have a wildcard for the mount, and match no secret. So CI can enable a login in the stack
 * of its own policy, and can delete the last role of an `ExistingAuth`.
 */
const common: AuthPaths = { roleFolders: ['role'], settings: ['config'], alsoRead: authKind('approle').alsoRead! };

function inAuthMethods(rulesOf: (paths: AuthPaths) => PathRules): MountRules {
  const shared = rulesOf(common);
  return ({ isAuthMethod, path, type }) => {
    if (!isAuthMethod) return {};
    const own = Object.entries(rulesOf(authKind(type))).filter(([endpoint]) => !(endpoint in shared));
    return {
      ...below(`auth/${path.replace(/[^/]+$/, '+')}`, shared),
      ...below(`auth/${path}`, Object.fromEntries(own)),
    };
  };
}

export const readsRoles = inAuthMethods((paths) => each([...paths.roleFolders, ...rolesIn(paths)], ['read', 'list']));

export const readsAuthSettings = inAuthMethods(({ settings, alsoRead }) => ({
  ...each(settings, ['read', 'list']),
  ...alsoRead,
}));

export const writesAuthMethods = inAuthMethods((paths) => ({
  ...each(paths.settings, ['create', 'update']),
  ...each(rolesIn(paths), ['create', 'update', 'delete']),
}));

function rolesIn({ roleFolders, hasNestedNames }: AuthPaths): readonly string[] {
  return roleFolders.map((folder) => `${folder}/${hasNestedNames ? '*' : '+'}`);
}

function each(paths: readonly string[], capabilities: PathRules[string]): PathRules {
  return Object.fromEntries(paths.map((path) => [path, capabilities]));
}

function below(mount: string, rules: PathRules): PathRules {
  return Object.fromEntries(Object.entries(rules).map(([path, capabilities]) => [`${mount}/${path}`, capabilities]));
}

import type { MergedRule } from '../constructs/vault/acl/acl';
import { lintIds } from '../constructs/vault/acl/finding';
import { PolicyDocument } from '../constructs/vault/acl/policy-document';
import { denies } from '../constructs/vault/acl/rule';
import type { EngineRules } from '../constructs/vault/internal/kinds/kind';
import { authKind, engineKind, type ResourceMount } from '../constructs/vault/internal/kinds/lookup';
import type { PathRules } from '../constructs/vault/internal/kinds/paths';
import type { Principal } from '../constructs/vault/principal';
import { type RankedRule, yieldingTo } from './tenant-priority';

/** A secrets engine or an auth method that the policies of CI and the personas cover. */
export interface CoveredMount extends ResourceMount {
  /** Whether the program no longer has it. A state can still have it. @default false */
  readonly isRemoved?: boolean;
}

/** Returns the rules for one mount, with full paths. */
export type MountRules = (mount: CoveredMount) => PathRules;

/** Gives principals their rules for each mount. Principals come first, because `extend` can add mounts after all stacks exist. */
export class MountAccess {
  private readonly wanted: { principal: Principal; rules: readonly MountRules[]; coversRemoved: boolean }[] = [];

  /** @param isShared Whether Vault has engines of others. There, a tenant's wider rule has no priority in an engine. */
  constructor(private readonly isShared = false) {}

  /** Gives rules for the mounts of the program. */
  grant(principal: Principal, ...rules: readonly MountRules[]): void {
    this.wanted.push({ principal, rules, coversRemoved: false });
  }

  /** Also gives them for removed mounts: the stack with the policies is applied before the stack that had the mount. */
  grantForTerraform(principal: Principal, ...rules: readonly MountRules[]): void {
    this.wanted.push({ principal, rules, coversRemoved: true });
  }

  /**
   * Adds the rules of all grants so far to their policies.
   *
   * @param personas The rules that tenants give to the group of each persona.
   */
  cover(mounts: readonly CoveredMount[], personas: ReadonlyMap<Principal, readonly MergedRule[]> = new Map()): void {
    const all = this.wanted.flatMap(({ principal, rules, coversRemoved }) =>
      mounts
        .filter(({ isRemoved }) => coversRemoved || !isRemoved)
        .flatMap((mount) => this.ranked(mount, rules).map((ranked) => ({ ...ranked, principal }))),
    );
    for (const { principal, rule } of all) if (!personas.has(principal)) principal.add(principal, rule);
    const ofPeople = all.filter(({ principal }) => personas.has(principal));
    for (const [persona, ofTenants] of personas) {
      const hasDeny = ofTenants.some(({ rule }) => denies(rule));
      const document = new PolicyDocument();
      for (const ranked of ofPeople.filter(({ principal }) => hasDeny || principal === persona)) {
        const isOwn = ranked.principal === persona;
        const given = isOwn ? ranked.rule : { ...ranked.rule, capabilities: [] };
        const rules = yieldingTo(ofTenants, { ...ranked, rule: given });
        // A person can have two personas, and the rules of the second must not lift a deny.
        if (!isOwn && !rules.some(denies)) continue;
        for (const rule of rules.filter((rule) => isOwn || rule !== given)) {
          document.add(rule);
          // Findings in a copy belong to the policy of the tenant.
          if (rule !== given) persona.accept(...lintIds);
        }
      }
      for (const rule of document.merged()) persona.add(persona, rule);
    }
  }

  private ranked(mount: CoveredMount, rules: readonly MountRules[]): readonly RankedRule[] {
    const prefix = `${mount.isAuthMethod ? 'auth/' : ''}${mount.path}/`;
    const rankOf = (path: string): string | undefined => {
      if (!path.startsWith(prefix) || (this.isShared && !mount.isAuthMethod)) return path;
      const endpoint = path.slice(prefix.length);
      const ranked = mount.isAuthMethod ? rankedInAuthMethods : rankedInEngines;
      return ranked.test(endpoint) ? prefix.replace(/[^/]+\/$/, '+/') + endpoint : undefined;
    };
    return rules
      .flatMap((rulesOf) => Object.entries(rulesOf(mount)))
      .map(([path, capabilities]) => ({ rule: { path, capabilities }, rank: rankOf(path) }));
  }
}

/** Endpoints that the personas have in 0.2.0. Rules for other endpoints must not override any rule of a tenant. */
const rankedInEngines = /^(config|(static-)?roles|keys?|issuers?|cert|metadata|subkeys)(\/|$)/;
const rankedInAuthMethods = /^(config|role|map)(\/|$)/;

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

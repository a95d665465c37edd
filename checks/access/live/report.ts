import type { MergedRule } from '../../../constructs/vault/acl/acl';
import type { FindingOf } from '../../../constructs/vault/acl/finding';
import { engineKind } from '../../../constructs/vault/internal/kinds/lookup';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { Escalations } from '../escalation';
import { builtInMounts, type Mount } from '../mounts';
import { type Access, type AccessReport, accessOf, limitsOf, type PrincipalReport } from '../report';
import type { VaultContents } from './contents';
import { differences } from './differences';
import { namingFindings, policyFindings, refusesWildcards, wildcardFinding } from './findings';
import { isCeiling, ParsedPolicies, type Scope, scopesOf } from './policies';
import { aclOf, principalsOf } from './principals';
import { tokensOf } from './tokens';

interface Source {
  readonly address: string;
  /** Version of Vault. */
  readonly version: string;
  /** The environment to compare with, and its stacks. @default - none */
  readonly program?: { readonly environment: string; readonly stacks: readonly SynthesizedStack[] };
  /** Whether each login records where its policies are attached. That makes the report much larger. @default false */
  readonly withOrigins?: boolean;
  /** Called with a line that describes the progress. */
  readonly onProgress?: (line: string) => void;
}

/** Returns the report of `access` for a running Vault. To save memory, principals with an equal rule share one `Access` object. */
export function liveReport(contents: VaultContents, source: Source): AccessReport {
  const { address, version, program, withOrigins = false, onProgress } = source;
  const scopes = scopesOf(contents);
  const mounts = scopes.flatMap(mountsIn);
  const pathsOf = (some: readonly Mount[]) => some.map(({ path }) => path);
  const pkiMounts = pathsOf(mounts.filter(({ type }) => type === 'pki'));
  const policies = new ParsedPolicies(scopes);
  const principals = principalsOf(tokensOf(scopes, policies, withOrigins), policies);
  const escalations = new Escalations(mounts, pkiMounts);
  const refuses = refusesWildcards(version);
  const wildcards: FindingOf<string>[] = [];

  const known = new Map<string, Access>();
  const shared = (merged: MergedRule): Access => {
    const { rule, sources } = merged;
    const key = [rule.path, rule.capabilities, ...limitsOf(rule), ...sources.map(({ policy }) => policy)].join('\n');
    if (!known.has(key)) known.set(key, accessOf(merged, pkiMounts));
    return known.get(key)!;
  };
  const ofDefault = new Set(
    aclOf(principals.find(({ name }) => name === 'default')!, policies, refuses).rules.map(shared),
  );
  const reports = principals.map((principal, index): PrincipalReport => {
    onProgress?.(`principals: ${index + 1} of ${principals.length}`);
    const { name, logins, defaultPolicy } = principal;
    const wildcard = wildcardFinding(principal, policies, refuses);
    if (wildcard) wildcards.push(wildcard);
    const acl = aclOf(principal, policies, refuses);
    const access = acl.rules.map(shared).filter((one) => !(defaultPolicy && name !== 'default' && ofDefault.has(one)));
    access.sort((a, b) => (a.path < b.path ? -1 : 1));
    return { name, logins, access, escalations: escalations.of(acl), ...(!defaultPolicy && { withoutDefault: true }) };
  });

  onProgress?.(`lint of ${policies.byName.size} policies`);
  const kv2Mounts = new Set(pathsOf(mounts.filter(({ kvVersion }) => kvVersion === 2)));
  const findings = [
    ...policyFindings(policies, principals, kv2Mounts),
    ...scopes.flatMap(namingFindings),
    ...wildcards,
  ];
  const unreadable = [
    ...scopes.flatMap(({ prefix, contents }) =>
      contents.unreadable.map((one) => ({ ...one, path: prefix + one.path })),
    ),
    ...policies.unreadable,
  ];
  const written = [...policies.byName.values()].filter(
    (one) => one.name !== `${one.namespace}default` && !isCeiling(one),
  );
  return {
    environment: program?.environment ?? `${new URL(address).host}${contents.namespace && `/${contents.namespace}`}`,
    rules: written.reduce((sum, { rules }) => sum + rules.length, 0),
    iamRoles: iamRolesIn(scopes),
    principals: reports,
    mounts,
    copies: [],
    unread: [],
    live: {
      address,
      namespace: contents.namespace,
      complete: unreadable.length === 0,
      unreadable,
      findings: findings.sort((a, b) =>
        a.policy === b.policy ? (a.line ?? 0) - (b.line ?? 0) : a.policy < b.policy ? -1 : 1,
      ),
      disabled: scopes.flatMap(({ prefix, contents }) =>
        contents.entities.filter(({ disabled }) => disabled).map(({ name }) => prefix + name),
      ),
      ...(program && { differences: differences(contents, policies, program.stacks) }),
    },
  };
}

function mountsIn({ prefix, contents }: Scope): readonly Mount[] {
  const found = [
    ...builtInMounts,
    ...contents.mounts.map(({ path, type, options }): Mount => {
      const { kvVersion } = engineKind(type, options);
      return { path, type, ...(kvVersion && { kvVersion }) };
    }),
    ...contents.auths.map(({ path, type }) => ({ path: `auth/${path}`, type })),
  ];
  return [...new Map(found.map((mount) => [mount.path, mount])).values()].map((mount) =>
    prefix ? { ...mount, path: prefix + mount.path, namespace: prefix } : mount,
  );
}

function iamRolesIn(scopes: readonly Scope[]): AccessReport['iamRoles'] {
  const found = new Map<string, string[]>();
  for (const { prefix, contents } of scopes) {
    for (const { path, roles } of contents.auths) {
      for (const { name, data } of roles) {
        for (const arn of (data['bound_iam_principal_arn'] ?? []) as readonly string[]) {
          found.set(arn, [...(found.get(arn) ?? []), `logs in at ${prefix}auth/${path}/role/${name}`]);
        }
      }
    }
  }
  return [...found].sort(([a], [b]) => (a < b ? -1 : 1)).map(([arn, access]) => ({ arn, access }));
}

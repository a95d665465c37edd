import { UserError } from '../../user-error';
import { groupBy } from './group-by';
import { mergeStanzas } from './merge';
import type { Operation } from './operations';
import { ParameterCheck, type RefusedParameter, type RequestData } from './parameters';
import { compare, matches, type Pattern, patternOf } from './pattern';
import { CAPABILITIES, type Capability, denies, type PolicyRule } from './rule';
import { RuleTrie } from './rule-trie';
import { type Identity, renderTemplates } from './templates';

/** A policy of a token: its name, and its rules from {@link PolicyDocument.rules} or `parse`. */
export interface Policy {
  readonly name: string;
  readonly rules: readonly PolicyRule[];
  /** Namespace of the policy, with a slash at its end. Paths of requests must then begin with it. @default - the root namespace */
  readonly namespace?: string;
}

export interface Request {
  /** Path without `/v1/`. For a list it must end in a slash, which Vault's HTTP API adds before it checks policies. */
  readonly path: string;
  readonly op: Operation;
  readonly data?: RequestData;
  /** @default - the response is not wrapped */
  readonly wrapTtlSeconds?: number;
}

/** All stanzas for one path in the policies of a token, merged. */
export interface MergedRule {
  readonly rule: PolicyRule;
  readonly pattern: Pattern;
  readonly sources: readonly { readonly policy: string; readonly line?: number }[];
}

export type Because =
  | 'root'
  | 'help'
  | 'granted'
  | 'no rule'
  | 'deny'
  | 'capability missing'
  | 'not wrapped'
  | 'wrapped too long'
  | 'wrapped too short'
  | 'wrapping impossible'
  | 'parameter';

export interface Decision {
  readonly allowed: boolean;
  /** Whether the rule grants `sudo`. Some paths require it besides the capability of the operation (`needsSudo`). */
  readonly sudo: boolean;
  readonly because: Because;
  /** The rule that decided. @default - no rule matches, or none is needed */
  readonly by?: MergedRule;
  readonly parameter?: RefusedParameter;
}

export interface AclOptions {
  /**
   * Order of the rules for a list of `a/b/` without an exact rule. Vault tries rules that match `a/b` first, so a list can bypass a deny
   * on `a/b/*`. OpenBao has tried `a/b/` first since June 2026 (GHSA-xp3c-3jw3-4vcr). @default 'vault'
   */
  readonly listOrder?: 'vault' | 'openbao';
  /** Whether a list in a parameter must match as a whole, as before Vault 1.21 or with `VAULT_LEGACY_EXACT_MATCHING_ON_LIST`. @default false */
  readonly wholeLists?: boolean;
  /** Identity of the client, to fill in templates. @default - templates stay as they are, also in the paths of requests */
  readonly identity?: Identity;
  /** Value of the server option `deny_slash_in_templated_paths`. @default false */
  readonly denySlashInTemplates?: boolean;
}

interface CompiledRule extends MergedRule {
  readonly mask: number;
  readonly parameters: ParameterCheck | undefined;
}

const BIT: Readonly<Record<string, number>> = {
  ...Object.fromEntries(CAPABILITIES.map((capability, index) => [capability, 1 << index])),
  ...Object.fromEntries(['revoke', 'renew', 'rollback'].map((op) => [op, 1 << CAPABILITIES.indexOf('update')])),
};
const SUDO = BIT['sudo']!;
/** Operations that parameter limits apply to. */
const WITH_PARAMETERS = ['read', 'update', 'create', 'patch', 'recover'].reduce((mask, op) => mask | BIT[op]!, 0);

/**
 * Decides requests as Vault does for a token with these policies. It merges the stanzas for one path. Of all paths that match a request,
 * exactly one decides. MFA, control groups and Sentinel of Vault Enterprise are not evaluated.
 *
 * @see https://developer.hashicorp.com/vault/docs/concepts/policies#priority-matching
 */
export class Acl {
  /** One rule for each path, in any order. */
  readonly rules: readonly MergedRule[];
  private readonly exact: ReadonlyMap<string, CompiledRule>;
  private readonly wildcards: RuleTrie<CompiledRule>;
  private readonly root: boolean;
  private readonly slashFirst: boolean;

  /** @throws UserError when `root` is not the only policy, or a template has a value that Vault refuses. */
  constructor(policies: readonly Policy[], options: AclOptions = {}) {
    this.root = policies.some(({ name }) => name === 'root');
    if (this.root && policies.length > 1) {
      throw new UserError('Vault refuses other policies beside root. Use root alone, or remove it.');
    }
    this.slashFirst = options.listOrder === 'openbao';
    const compiled = mergeAll(policies, options).map((merged) => ({
      ...merged,
      mask: merged.rule.capabilities.reduce((mask, capability) => mask | (BIT[capability] ?? 0), 0),
      parameters: ParameterCheck.of(merged.rule, options.wholeLists ?? false),
    }));
    this.rules = compiled;
    this.exact = new Map(
      compiled.filter(({ pattern }) => pattern.kind === 'exact').map((rule) => [rule.pattern.literal, rule]),
    );
    this.wildcards = new RuleTrie(compiled.filter(({ pattern }) => pattern.kind !== 'exact'));
  }

  decide(request: Request): Decision {
    if (this.root) return { allowed: true, sudo: true, because: 'root' };
    if (request.op === 'help') return { allowed: true, sudo: false, because: 'help' };
    const by = this.find(request.path, request.op === 'list' || request.op === 'subscribe');
    if (!by) return { allowed: false, sudo: false, because: 'no rule' };
    const sudo = (by.mask & SUDO) !== 0;
    const bit = BIT[request.op]!;
    if ((by.mask & bit) === 0)
      return { allowed: false, sudo, because: denies(by.rule) ? 'deny' : 'capability missing', by };
    const wrapping = refuseWrapping(by.rule, request.wrapTtlSeconds);
    if (wrapping) return { allowed: false, sudo, because: wrapping, by };
    const parameter = (bit & WITH_PARAMETERS) !== 0 ? by.parameters?.refuse(request.data ?? {}) : undefined;
    if (parameter) return { allowed: false, sudo, because: 'parameter', by, parameter };
    return { allowed: true, sudo, because: 'granted', by };
  }

  /** Returns what `sys/capabilities` returns: the capabilities of the rule that decides a list of the path. */
  capabilities(path: string): readonly (Capability | 'deny' | 'root')[] {
    if (this.root) return ['root'];
    const capabilities = this.find(path, true)?.rule.capabilities ?? [];
    return capabilities.length > 0 ? capabilities : ['deny'];
  }

  /** All rules that match a path, by priority. */
  matching(path: string): readonly MergedRule[] {
    return this.rules
      .filter(({ pattern }) => matches(pattern, path))
      .sort((a, b) => compare(a.pattern, b.pattern).order);
  }

  private find(path: string, list: boolean): CompiledRule | undefined {
    let start = 0;
    while (path.charCodeAt(start) === 47) start += 1;
    const full = start === 0 ? path : path.slice(start);
    const exact = this.exact.get(full);
    if (exact || !list || !full.endsWith('/')) return exact ?? this.wildcards.find(full);
    const bare = full.slice(0, -1);
    const [first, second] = this.slashFirst ? [full, bare] : [bare, full];
    return this.exact.get(bare) ?? this.wildcards.find(first) ?? this.wildcards.find(second);
  }
}

function mergeAll(policies: readonly Policy[], options: AclOptions): MergedRule[] {
  const stanzas = policies.flatMap(({ name, rules, namespace = '' }) =>
    rules.flatMap((written) => {
      const rule = inPlace(written, namespace, options);
      return rule ? { rule, source: { policy: name, ...(rule.line !== undefined && { line: rule.line }) } } : [];
    }),
  );
  return [...groupBy(stanzas, ({ rule }) => rule.path)].map(([path, same]) => ({
    rule: mergeStanzas(same.map(({ rule }) => rule)),
    sources: same.map(({ source }) => source),
    pattern: patternOf(path),
  }));
}

/** The rule for this identity and namespace, or `undefined` if Vault ignores it. */
function inPlace(rule: PolicyRule, namespace: string, options: AclOptions): PolicyRule | undefined {
  const { identity, denySlashInTemplates = false } = options;
  const rendered = identity ? renderTemplates(rule.path, identity, denySlashInTemplates) : rule.path;
  if (rendered === undefined) return undefined;
  // Vault removes a leading slash after it fills in templates.
  const path = rule.path.startsWith('{{') ? rendered.replace(/^\//, '') : rendered;
  return path === rule.path && namespace === '' ? rule : { ...rule, path: namespace + path };
}

function refuseWrapping(rule: PolicyRule, ttl: number | undefined): Because | undefined {
  const { minWrappingTtlSeconds: min = 0, maxWrappingTtlSeconds: max = 0 } = rule;
  if (min === 0 && max === 0) return undefined;
  if (ttl === undefined) return 'not wrapped';
  if (min > 0 && max > 0 && max < min) return 'wrapping impossible';
  if (max > 0 && ttl > max) return 'wrapped too long';
  return ttl < min ? 'wrapped too short' : undefined;
}

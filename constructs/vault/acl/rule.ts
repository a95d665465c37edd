import { UserError } from '../../user-error';
import { templateProblem, trimTemplates } from './templates';

/** In the order of Vault's `sys/capabilities`. */
export const CAPABILITIES = [
  'sudo',
  'read',
  'list',
  'update',
  'delete',
  'create',
  'patch',
  'subscribe',
  'recover',
] as const;
export type Capability = (typeof CAPABILITIES)[number];

export type ParameterValue =
  | string
  | number
  | boolean
  | readonly ParameterValue[]
  | { readonly [key: string]: ParameterValue };

/** Values by parameter. An empty list means any value. The parameter `*` means all other parameters. */
export type ParameterLimits = Readonly<Record<string, readonly ParameterValue[]>>;

/** One `path` stanza of a policy. */
export interface PolicyRule {
  /** Path, with `*` at its end for a prefix, or `+` for any one segment. */
  readonly path: string;
  /** Capabilities, or `['deny']`. Vault also accepts an empty list, which hides rules on less specific paths, but a grant needs at least one. */
  readonly capabilities: readonly Capability[] | readonly ['deny'];
  /** Text of the field `comment` in the policy. @default - none */
  readonly comment?: string;
  /**
   * Parameters that a request can have, each with its allowed values. `[]` allows any value, and the name `*` stands for all others.
   *
   * @default - all parameters
   */
  readonly allowedParameters?: ParameterLimits;
  /** Parameters that a request cannot have, each with its denied values. `[]` denies any value. @default - none */
  readonly deniedParameters?: ParameterLimits;
  /** Parameters that a request must have, in lower case. @default - none */
  readonly requiredParameters?: readonly string[];
  /** Shortest TTL of the response wrapping that a request must ask for, in seconds with at most three decimals. @default - no minimum */
  readonly minWrappingTtlSeconds?: number;
  /** Longest TTL of the response wrapping that a request must ask for, in seconds with at most three decimals. @default - no maximum */
  readonly maxWrappingTtlSeconds?: number;
  readonly subscribeEventTypes?: readonly string[];
  /** For Vault Enterprise. Kept, but not evaluated. */
  readonly mfaMethods?: readonly string[];
  /** For Vault Enterprise. Kept, but not evaluated. */
  readonly controlGroup?: ControlGroup;
  /** Line in the text of the policy. @default - the rule was created by a program, or merged */
  readonly line?: number;
}

export interface ControlGroup {
  readonly ttlSeconds?: number;
  readonly factors: readonly ControlGroupFactor[];
}

export interface ControlGroupFactor {
  readonly name: string;
  readonly groupNames?: readonly string[];
  readonly groupIds?: readonly string[];
  readonly approvals: number;
  /** @default - all capabilities of the stanza */
  readonly controlledCapabilities?: readonly Capability[];
}

export function denies(rule: PolicyRule): boolean {
  return rule.capabilities[0] === 'deny';
}

/**
 * Returns a rule in its {@link normalRule normal form}.
 *
 * @throws UserError if Vault would refuse the stanza.
 */
export function checkedRule(rule: PolicyRule): PolicyRule {
  const normal = normalRule(rule);
  const problem = problemOf(normal);
  if (problem) throw new UserError(`path "${normal.path}": ${problem}`);
  return normal;
}

/** The normal form has no spaces in templates, parameters in lower case, sorted lists without duplicates, and nothing beside a deny. */
export function normalRule(rule: PolicyRule): PolicyRule {
  const path = trimTemplates(rule.path);
  const { comment, controlGroup, line, minWrappingTtlSeconds, maxWrappingTtlSeconds } = rule;
  const kept = { ...(comment && { comment }), ...(line !== undefined && { line }) };
  if (denies(rule)) return { path, capabilities: ['deny'], ...kept };

  const allowedParameters = normalLimits(rule.allowedParameters);
  const deniedParameters = normalLimits(rule.deniedParameters);
  const requiredParameters = sorted(rule.requiredParameters?.map((name) => name.toLowerCase()));
  const subscribeEventTypes = sorted(rule.subscribeEventTypes);
  const mfaMethods = sorted(rule.mfaMethods);
  return {
    path,
    capabilities: CAPABILITIES.filter((capability) => (rule.capabilities as readonly string[]).includes(capability)),
    ...(allowedParameters && { allowedParameters }),
    ...(deniedParameters && { deniedParameters }),
    ...(requiredParameters && { requiredParameters }),
    ...(minWrappingTtlSeconds && { minWrappingTtlSeconds }),
    ...(maxWrappingTtlSeconds && { maxWrappingTtlSeconds }),
    ...(subscribeEventTypes && { subscribeEventTypes }),
    ...(mfaMethods && { mfaMethods }),
    ...(controlGroup && { controlGroup }),
    ...kept,
  };
}

/** Returns a text to compare and sort values by. It is the same for equal values, in any order of their keys. */
function textOf(value: ParameterValue): string {
  if (Array.isArray(value)) return `[${value.map(textOf).join(',')}]`;
  if (typeof value !== 'object') return JSON.stringify(value);
  const entries = Object.entries(value).sort(byKey);
  return `{${entries.map(([key, item]) => `${JSON.stringify(key)}:${textOf(item)}`).join(',')}}`;
}

function problemOf(rule: PolicyRule): string | undefined {
  const { path } = rule;
  if (path.includes('+*')) return "invalid use of wildcards ('+*' is forbidden). Write '+/*' or '*'.";
  const template = templateProblem(path);
  if (template) return template;
  const [min, max] = [rule.minWrappingTtlSeconds ?? 0, rule.maxWrappingTtlSeconds ?? 0];
  for (const ttl of [min, max, rule.controlGroup?.ttlSeconds ?? 0]) {
    if (!(ttl >= 0 && Number.isSafeInteger(Math.round(ttl * 1000)) && Math.round(ttl * 1000) / 1000 === ttl))
      return `${ttl} s is not a valid TTL. Use whole milliseconds, 0 or more.`;
  }
  if (min > 0 && max > 0 && max < min) {
    return `max_wrapping_ttl (${max} s) cannot be less than min_wrapping_ttl (${min} s).`;
  }
  return undefined;
}

function normalLimits(limits: ParameterLimits | undefined): ParameterLimits | undefined {
  if (!limits) return undefined;
  const entries = Object.entries(limits).map(([name, values]) => [name.toLowerCase(), uniqueValues(values)] as const);
  return entries.length > 0 ? Object.fromEntries(entries.sort(byKey)) : undefined;
}

/** @public */
export function uniqueValues(values: readonly ParameterValue[]): readonly ParameterValue[] {
  const byText = new Map(values.map((value) => [textOf(value), value]));
  return [...byText].sort(byKey).map(([, value]) => value);
}

function sorted(names: readonly string[] | undefined): readonly string[] | undefined {
  return names && names.length > 0 ? [...new Set(names)].sort() : undefined;
}

function byKey([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  return a < b ? -1 : Number(a > b);
}

import { UserError } from '../../user-error';
import { controlGroupOf } from './control-group';
import { parseHcl } from './hcl';
import { flattened } from './hcl-json';
import { cut, fail } from './hcl-lexer';
import type { HclItem, HclValue, OnIgnored } from './hcl-tree';
import { namesOf, nested, secondsOf, stringOf, textOf, type Values, valuesOf } from './hcl-values';
import { PolicyDocument } from './policy-document';
import { CAPABILITIES, type Capability, type ParameterLimits, type ParameterValue, type PolicyRule } from './rule';

const STANZA = [
  ...['comment', 'policy', 'capabilities', 'allowed_parameters', 'denied_parameters', 'required_parameters'],
  ...['min_wrapping_ttl', 'max_wrapping_ttl', 'mfa_methods', 'control_group', 'subscribe_event_types'],
];

const LEGACY: Readonly<Record<string, readonly (Capability | 'deny')[]>> = {
  deny: ['deny'],
  read: ['read', 'list'],
  write: ['create', 'read', 'update', 'delete', 'list'],
  sudo: ['create', 'read', 'update', 'delete', 'list', 'sudo'],
};

/**
 * Reads the text of a policy, in HCL or JSON, as Vault 2 does.
 *
 * @throws UserError that begins with the line, if Vault would refuse the text or ignore a part of it.
 */
export function parse(text: string): PolicyDocument {
  return parseWith(text, undefined);
}

/** Like {@link parse}, but passes each part that Vault ignores to `onIgnored`. The result has the rules that Vault applies. */
export function parseWith(text: string, onIgnored: OnIgnored | undefined): PolicyDocument {
  const document = new PolicyDocument();
  const { json, items } = parseHcl(text, onIgnored);
  for (const item of json ? flattened(items) : items) {
    const [key] = item.keys;
    if (key === 'path') at(item.line, () => document.add(ruleOf(item, json, onIgnored ?? fail)));
    else if (key === 'name') at(item.line, () => textOf({ name: nested(item) }, 'name'));
    else fail(item.line, `invalid key ${quoted(key!)}. A policy has stanzas only: path "…" { … }.`);
  }
  return document;
}

const FORM = 'a stanza has one path and one block: path "…" { … }.';

function stanzaOf({ keys: [, path, ...more], value, line }: HclItem, json: boolean, onIgnored: OnIgnored) {
  const form = json ? 'each path has one object: {"path": {"…": {"capabilities": […]}}}.' : FORM;
  if (value.kind !== 'object') fail(line, form);
  const invalid = value.items.find(({ keys: [key = ''] }) => !STANZA.includes(key));
  if (invalid && (path === undefined || more.length > 0)) fail(line, form);
  if (invalid)
    fail(invalid.line, `path ${quoted(path!)}: invalid key ${quoted(invalid.keys[0]!)}. Use ${STANZA.join(', ')}.`);
  if (path === undefined) onIgnored(line, `${form} Vault reads this one as a rule for the path 'path'.`);
  if (more.length > 0) onIgnored(line, `${form} Vault ignores ${quoted(more[0]!)}.`);
  return { path: path ?? 'path', values: valuesOf(value.items, onIgnored) };
}

function ruleOf(item: HclItem, json: boolean, onIgnored: OnIgnored): PolicyRule {
  const { line } = item;
  const { path, values } = stanzaOf(item, json, onIgnored);
  const capabilities = capabilitiesOf(values);
  const comment = values['comment'] && stringOf(values['comment']);
  const group = values['control_group'];
  // Vault checks these types also beside a deny.
  if (group && group.kind !== 'object') throw new UserError('control_group must be an object.');
  const rule = {
    ...{ path, line, capabilities: capabilities as readonly Capability[] },
    ...(comment && { comment }),
    allowedParameters: limitsOf(values, 'allowed_parameters'),
    deniedParameters: limitsOf(values, 'denied_parameters'),
    requiredParameters: namesOf(values, 'required_parameters'),
    subscribeEventTypes: namesOf(values, 'subscribe_event_types'),
    mfaMethods: namesOf(values, 'mfa_methods'),
  };
  if (capabilities.includes('deny')) return { ...rule, capabilities: ['deny'] };
  const ttlOf = (key: string): number => {
    const seconds = values[key] ? secondsOf(values[key], key) : 0;
    if (seconds < 0) onIgnored(line, `${key} is negative, so Vault ignores it. Use a positive duration.`);
    return Math.max(0, seconds);
  };
  return {
    ...rule,
    minWrappingTtlSeconds: ttlOf('min_wrapping_ttl'),
    maxWrappingTtlSeconds: ttlOf('max_wrapping_ttl'),
    ...(group && { controlGroup: controlGroupOf(group, capabilities) }),
  };
}

/** Vault ignores everything beside a deny, and does not check what follows it. */
function capabilitiesOf(values: Values): readonly (Capability | 'deny')[] {
  const { policy } = textOf(values, 'policy');
  const legacy = !policy ? [] : Object.hasOwn(LEGACY, policy) && LEGACY[policy];
  if (!legacy) throw new UserError(`invalid policy ${quoted(policy!)}. Use capabilities instead.`);
  const given = [...namesOf(values, 'capabilities'), ...legacy];
  if (policy === 'deny') return legacy;
  const checked = given.includes('deny') ? given.slice(0, given.indexOf('deny') + 1) : given;
  return checked.map((name) => {
    const capability = [...CAPABILITIES, 'deny' as const].find((known) => known === name);
    if (!capability) throw new UserError(`invalid capability ${quoted(name)}. Use ${CAPABILITIES.join(', ')} or deny.`);
    return capability;
  });
}

function limitsOf(values: Values, key: string): ParameterLimits {
  const value = values[key];
  if (value === undefined) return {};
  if (value.kind !== 'object') throw new UserError(`${key} must be an object. Write ${key} = { "name" = ["value"] }.`);
  const limits = new Map<string, { readonly spelling: string; readonly listed: ParameterValue[] }>();
  for (const { keys, value: given, line } of value.items) {
    const spelling = keys[0]!;
    const name = spelling.toLowerCase();
    const limit = limits.get(name) ?? { spelling, listed: [] };
    if (limit.spelling !== spelling)
      fail(line, `${key}: '${name}' is set twice. Vault ignores case, and keeps one at random. Set it once.`);
    if (given.kind === 'literal' || keys.length > 1)
      fail(line, `${key}: the values of '${name}' must be a list. Write [] for any value.`);
    for (const one of given.kind === 'list' ? given.values : [given]) limit.listed.push(parameterValueOf(one));
    limits.set(name, limit);
  }
  return Object.fromEntries([...limits].map(([name, { listed }]) => [name, listed]));
}

function parameterValueOf(value: HclValue): ParameterValue {
  if (value.kind === 'literal') return value.value;
  if (value.kind === 'list') return value.values.map(parameterValueOf);
  return Object.fromEntries(Object.entries(valuesOf(value.items)).map(([key, one]) => [key, parameterValueOf(one)]));
}

function quoted(text: string): string {
  return `"${cut(text)}"`;
}

/** Adds the line to errors of `action` that do not have one. */
function at(line: number, action: () => void): void {
  try {
    action();
  } catch (error) {
    if (!(error instanceof Error) || error.message.startsWith('line ')) throw error;
    fail(line, error.message);
  }
}

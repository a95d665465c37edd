import { Acl, type Policy, type Request } from './acl';
import { groupBy } from './group-by';
import { matches } from './pattern';
import type { PolicyRule } from './rule';
import { directivesIn, type Identity, isKnownDirective, renderTemplates } from './templates';

/** A rule with a template that changes the result of a request for some clients. */
export interface DecidingTemplate {
  readonly policy: string;
  readonly rule: PolicyRule;
  /** Values of such a client. */
  readonly identity: Identity;
  /** The result for that client. */
  readonly allowed: boolean;
}

/** Adds the templates that a path names literally: `a/{{identity.entity.id}}` asks about the client's own path. */
export function identityFor(path: string, given: Identity): Identity {
  return { ...Object.fromEntries(directivesIn(path).map((name) => [name, `{{${name}}}`])), ...given };
}

/**
 * Finds the rules whose templates have no value in `known`, and that reverse the result for a client with a certain value.
 *
 * @param allows Decides the request with the given rules.
 */
export function decidingTemplates(
  policies: readonly Policy[],
  { path: asked, op }: Request,
  known: Identity,
  allows: (acl: Acl) => boolean,
): readonly DecidingTemplate[] {
  const path = asked.replace(/^\/+/, '');
  const paths = /^(list|subscribe)$/.test(op) && path.endsWith('/') ? [path, path.slice(0, -1)] : [path];
  const stanzas = policies.flatMap(({ name, rules }) => rules.map((rule) => ({ policy: name, rule })));
  const unknownIn = (rule: PolicyRule) => directivesIn(rule.path).filter((name) => !Object.hasOwn(known, name));
  const candidates = stanzas.flatMap((stanza) => {
    const unknown = unknownIn(stanza.rule);
    if (unknown.length === 0 || !unknown.every(isKnownDirective)) return [];
    const found = paths.flatMap<Identity>((one) =>
      [false, true].flatMap<Identity>((slashes) => bind(stanza.rule, one, known, slashes) ?? []),
    );
    return found.length > 0 ? { ...stanza, first: unknown[0]!, identities: found } : [];
  });
  if (candidates.length === 0) return [];

  const fixed = new Acl(policies, { identity: known });
  const before = allows(fixed);
  const matching = fixed.rules.filter(({ pattern }) => paths.some((one) => matches(pattern, one)));
  const byDirective = groupBy(candidates, ({ first }) => first);
  const results = new Map<string, ReadonlySet<string>>();
  /** Returns the paths of the templated rules that decide for a client, if the result is reversed. */
  const reversedBy = (identity: Identity): ReadonlySet<string> => {
    const rules = Object.keys(identity)
      .flatMap((name) => byDirective.get(name) ?? [])
      .map(({ rule }) => rule);
    const client = { ...known, ...identity };
    const acl = new Acl([{ name: 'client', rules: [...matching.map(({ rule }) => rule), ...rules] }], {
      identity: client,
    });
    const by = allows(acl) === before ? undefined : acl.decide({ path, op }).by?.rule.path;
    const rendered = (rule: PolicyRule) => renderTemplates(rule.path, client, false);
    return new Set(by === undefined ? [] : rules.filter((rule) => rendered(rule) === by).map((rule) => rule.path));
  };
  return candidates.flatMap(({ policy, rule, identities }) => {
    const identity = identities.find((one) => {
      const key = JSON.stringify(one);
      if (!results.has(key)) results.set(key, reversedBy(one));
      return results.get(key)!.has(rule.path);
    });
    return identity ? { policy, rule, identity, allowed: !before } : [];
  });
}

/** Returns values for the unknown templates of a rule with which it matches the path. Longer values come first, as they have priority. */
function bind(rule: PolicyRule, path: string, known: Identity, slashes: boolean): Identity | undefined {
  const parts = rule.path.split(/(\{\{.*?\}\}|(?<=^|\/)\+(?=\/|$)|\*$)/s).filter((part) => part !== '');
  const failed = new Set<string>();
  const from = (index: number, at: number, values: Identity): Identity | undefined => {
    const part = parts[index];
    if (part === undefined) return at === path.length ? values : undefined;
    if (part === '*' && index === parts.length - 1) return values;
    const segmentEnd = `${path}/`.indexOf('/', at);
    if (part === '+') return from(index + 1, segmentEnd, values);
    const [name] = directivesIn(part);
    const text = name === undefined ? part : (known[name] ?? values[name]);
    if (text !== undefined)
      return text && path.startsWith(text, at) ? from(index + 1, at + text.length, values) : undefined;
    if (failed.has(`${index} ${at}`)) return undefined;
    // Vault generates IDs, without slashes. It refuses wildcards in all values.
    const limit = slashes && !/(?<!metadata)\.id$/.test(name!) ? path.length : segmentEnd;
    for (let end = Math.min(limit, at + `${path.slice(at)}*`.search(/[*+]/)); end > at; end -= 1) {
      const found = from(index + 1, end, { ...values, [name!]: path.slice(at, end) });
      if (found) return found;
    }
    failed.add(`${index} ${at}`);
    return undefined;
  };
  return from(0, 0, {});
}

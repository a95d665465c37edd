import { Acl, type Policy, type Request } from './acl';
import type { Finding } from './finding';
import { groupBy } from './group-by';
import { adviceToRemove } from './internal/advice';
import { placeOf } from './lint-names';
import { ANY_SEGMENT, meet } from './overlap';
import type { RequestData } from './parameters';
import { patternOf } from './pattern';
import { denies, type ParameterLimits, type PolicyRule } from './rule';

interface Stanza {
  readonly policy: Policy;
  readonly rule: PolicyRule;
}

/** Limits for one path, which keep the work in proportion to the text: different stanzas, and requests for each operation and TTL. */
const MAX_STANZAS = 50;
const MAX_REQUESTS = 100;

/** Finds stanzas for one path that allow less together than each alone. */
export function lintMerges(policies: readonly Policy[]): readonly Finding[] {
  const stanzas = policies.flatMap((policy) => policy.rules.map((rule) => ({ policy, rule })));
  return [...groupBy(stanzas, ({ policy, rule }) => (policy.namespace ?? '') + rule.path).values()]
    .filter((same) => same.length > 1 && !same.some(({ rule }) => denies(rule)))
    .filter((same) => same.some(({ rule }) => limitsOf(rule) !== '{}'))
    .flatMap(mergeFindings);
}

function limitsOf(rule: PolicyRule): string {
  const { allowedParameters, deniedParameters, requiredParameters, minWrappingTtlSeconds, maxWrappingTtlSeconds } =
    rule;
  const ttls = { minWrappingTtlSeconds, maxWrappingTtlSeconds };
  return JSON.stringify({ allowedParameters, deniedParameters, requiredParameters, ...ttls });
}

function mergeFindings(all: readonly Stanza[]): readonly Finding[] {
  const kinds = groupBy(all, ({ rule }) => `${rule.capabilities} ${limitsOf(rule)}`);
  const stanzas = all.length <= MAX_STANZAS ? all : [...kinds.values()].slice(0, MAX_STANZAS).map(([first]) => first!);
  const together = new Acl(all.map(({ policy, rule }) => ({ ...policy, rules: [rule] })));
  const { minWrappingTtlSeconds: min = 0, maxWrappingTtlSeconds: max = 0 } = together.rules[0]!.rule;
  const impossible = max > 0 && max < min;
  const rules = stanzas.map(({ rule }) => rule);
  const limits = rules.flatMap(({ allowedParameters = {}, deniedParameters = {} }) => [
    allowedParameters,
    deniedParameters,
  ]);
  const parameters = [{}, ...[{ [ANY_SEGMENT]: [] }, ...limits].flatMap(parametersOf)].slice(0, MAX_REQUESTS);
  const ttls = new Set([
    undefined,
    ...rules.flatMap((each) => [each.minWrappingTtlSeconds, each.maxWrappingTtlSeconds]),
  ]);
  return stanzas.flatMap(({ policy, rule }): readonly Finding[] => {
    const others = stanzas.filter((stanza) => stanza.rule !== rule).map((stanza) => nameOf(stanza));
    const place = { policy: policy.name, ...placeOf(rule) };
    const alone = new Acl([{ ...policy, rules: [rule] }]);
    const witness = findRequest(
      { policy, rule },
      parameters,
      ttls,
      (request) => alone.decide(request).allowed && !together.decide(request).allowed,
    );
    if (!witness) return [];
    if (impossible) {
      const message =
        `With ${others.join(' and ')} on the same path, min_wrapping_ttl becomes ${min} s and max_wrapping_ttl ${max} s, so Vault ` +
        `refuses every request. ${adviceToRemove('Set both TTLs in one rule.', ...together.rules)}`;
      return [{ ...place, lint: 'wrapping-impossible', message, witness }];
    }
    const message =
      `The rule allows less because of ${others.join(' and ')} on the same path: the limits of each apply to both. For example, ` +
      `Vault refuses ${describe(witness)}. ${adviceToRemove('Set the limits in one rule, or use another path.', ...together.rules)}`;
    return [{ ...place, lint: 'narrowing-merge', message, witness }];
  });
}

/** Tries requests that can show a difference between the stanzas: with one more parameter than the rule needs, and with each TTL in them. */
function findRequest(
  { policy, rule }: Stanza,
  parameters: readonly RequestData[],
  ttls: ReadonlySet<number | undefined>,
  shows: (request: Request) => boolean,
): Request | undefined {
  const pattern = patternOf((policy.namespace ?? '') + rule.path);
  const path = meet(pattern, pattern)!;
  const needed = Object.fromEntries(
    (rule.requiredParameters ?? []).map((name) => [name, rule.allowedParameters?.[name]?.[0] ?? ANY_SEGMENT]),
  );
  for (const op of rule.capabilities) {
    if (op === 'sudo' || op === 'deny') continue;
    for (const more of parameters) {
      const data = { ...needed, ...more };
      const plain = { path, op, ...(Object.keys(data).length > 0 && { data }) };
      const found = [...ttls].map((ttl) => (ttl === undefined ? plain : { ...plain, wrapTtlSeconds: ttl })).find(shows);
      if (found) return found;
    }
  }
  return undefined;
}

function parametersOf(limits: ParameterLimits): readonly RequestData[] {
  return Object.entries(limits).flatMap(([name, values]) =>
    [ANY_SEGMENT, ...values].map((value) => ({ [name]: value })),
  );
}

function describe({ op, path, data, wrapTtlSeconds }: Request): string {
  const parameters = data ? ` with ${JSON.stringify(data)}` : '';
  const wrapping = wrapTtlSeconds === undefined ? '' : ` wrapped for ${wrapTtlSeconds} s`;
  return `${op} of '${path}'${parameters}${wrapping}`;
}

function nameOf({ policy, rule }: Stanza): string {
  return rule.line === undefined ? policy.name : `${policy.name} line ${rule.line}`;
}

/** Keys and values of a request. Multivalued keys have a list. */
export type Context = Readonly<Record<string, string | readonly string[]>>;

/** The element `Condition` of a statement: values by operator and key. */
export type Condition = Readonly<Record<string, Readonly<Record<string, string | readonly string[]>>>>;

/** Operators without `Not`, which negates them. */
const matching: Readonly<Record<string, (expected: string, actual: string) => boolean>> = {
  StringEquals: (expected, actual) => expected === actual,
  StringLike: like,
  Bool: (expected, actual) => expected.toLowerCase() === actual.toLowerCase(),
  ArnEquals: likeArn,
  ArnLike: likeArn,
};

/**
 * Whether a request meets a condition.
 *
 * @throws Error for an operator that is not implemented here.
 * @see https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_elements_condition_operators.html
 */
export function meets(context: Context, condition: Condition = {}): boolean {
  const values = new Map(Object.entries(context).map(([key, value]) => [key.toLowerCase(), value]));
  return Object.entries(condition).every(([operator, keys]) =>
    Object.entries(keys).every(([key, expected]) =>
      holds(operator, [expected].flat(), values.get(key.toLowerCase()), key),
    ),
  );
}

function holds(operator: string, expected: readonly string[], actual: Context[string] | undefined, key: string) {
  if (operator === 'Null') return String(actual === undefined) === expected[0];
  const [, set, name = '', ifExists] = /^(?:(ForAllValues|ForAnyValue):)?(\w+?)(IfExists)?$/.exec(operator) ?? [];
  const matches = matching[name.replace('Not', '')];
  if (!matches) throw new Error(`test/constructs/ci/condition.ts does not implement the operator ${operator}. Add it.`);
  if (actual === undefined && ifExists) return true;
  const negated = name.includes('Not');
  const passes = (value: string) => expected.some((one) => matches(one, value)) !== negated;
  if (set) return set === 'ForAllValues' ? [actual ?? []].flat().every(passes) : [actual ?? []].flat().some(passes);
  if (typeof actual === 'object') throw new Error(`${operator}: ${key} has several values. Use ForAnyValue.`);
  return actual === undefined ? negated : passes(actual);
}

/** Whether `value` matches a pattern with the wildcards `*` and `?`. */
export function like(pattern: string, value: string): boolean {
  const escaped = pattern.replace(/[.+^${}()|[\]\\]/g, '\\$&');
  return new RegExp(`^${escaped.replaceAll('*', '.*').replaceAll('?', '.')}$`, 's').test(value);
}

/** Compares ARNs part by part: a wildcard matches no colon, except in the last of the six parts. */
export function likeArn(pattern: string, arn: string): boolean {
  const [expected, actual] = [parts(pattern), parts(arn)];
  return expected.length === actual.length && expected.every((part, index) => like(part, actual[index]!));
}

function parts(arn: string): readonly string[] {
  const all = arn.split(':');
  return [...all.slice(0, 5), all.slice(5).join(':')];
}

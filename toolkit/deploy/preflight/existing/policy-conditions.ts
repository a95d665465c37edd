// https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_elements_condition_operators.html
import { matches } from '../../../../constructs/aws/policy';
import { type Answer, allOf, answerOf, anyOf, not } from './answer';

type Value = string | number | boolean;

/** Values by operator and condition key. */
export type Conditions = Readonly<Record<string, Readonly<Record<string, Value | readonly Value[]>>>>;

/** The condition keys whose values are known, by their name in lower case. */
export type KnownKeys = Readonly<Record<string, string>>;

type Comparison = (expected: string, actual: string) => Answer;

const like: Comparison = (pattern, actual) => answerOf(matches(pattern, actual));
const equalsIgnoreCase: Comparison = (expected, actual) => answerOf(expected.toLowerCase() === actual.toLowerCase());

/** IAM compares the six parts of an ARN one by one. It does not define the result for a pattern with fewer parts. */
const arnLike: Comparison = (pattern, actual) => {
  const [patterns, parts] = [pattern, actual].map((arn) => /^(.*?):(.*?):(.*?):(.*?):(.*?):(.*)$/.exec(arn)?.slice(1));
  if (!patterns || !parts) return matches(pattern, actual) ? 'maybe' : 'no';
  return allOf(patterns.map((part, index) => like(part, parts[index]!)));
};

/** No known key is a number, a date or an IP address. */
const comparisons: Readonly<Record<string, Comparison>> = {
  StringEquals: (expected, actual) => answerOf(expected === actual),
  StringEqualsIgnoreCase: equalsIgnoreCase,
  StringLike: like,
  ArnEquals: arnLike,
  ArnLike: arnLike,
  Bool: equalsIgnoreCase,
  Null: (expected) => equalsIgnoreCase(expected, 'false'),
};

export function meetsConditions(conditions: Conditions, known: KnownKeys): Answer {
  const answers = Object.entries(conditions).flatMap(([operator, keys]) =>
    Object.entries(keys).map(([key, values]) => {
      // A known key has exactly one value, so the set operators and IfExists change nothing.
      const compare = comparisons[operator.replace(/^For(AnyValue|AllValues):|Not|IfExists$/g, '')];
      const actual = known[key.toLowerCase()];
      if (!compare || actual === undefined) return 'maybe';
      const listed = anyOf([values].flat().map((value) => matchesValue(String(value), actual, known, compare)));
      return operator.includes('Not') ? not(listed) : listed;
    }),
  );
  return allOf(answers);
}

/** Compares with a value of a policy, which can have variables such as `${aws:PrincipalAccount}`, and the escapes `${*}`, `${?}` and `${$}`. */
export function matchesValue(value: string, actual: string, known: KnownKeys, compare: Comparison = like): Answer {
  const unresolved: string[] = [];
  const resolved = value.replace(/\$\{([^,}]+)[^}]*\}/g, (_, name: string) => {
    const replacement = name === '$' ? name : known[name.trim().toLowerCase()];
    if (replacement === undefined) unresolved.push(name);
    return replacement ?? '*';
  });
  if (unresolved.length === 0) return compare(resolved, actual);
  const lacksCharacter = unresolved.some((name) => ['*', '?'].includes(name) && !actual.includes(name));
  return !lacksCharacter && matches(resolved.toLowerCase(), actual.toLowerCase()) ? 'maybe' : 'no';
}

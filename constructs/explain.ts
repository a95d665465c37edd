import { z } from 'zod';

const parsing = {
  reportInput: true,
  error: sentence,
  // Most schemas see few values. To compile a parser for each takes longer than it saves.
  jitless: true,
  // zod would add it to each copy of this object, which makes V8 slow.
  async: false,
};

/** What is wrong with a value: a sentence for each field, such as `cidr: '10.0.0.1/16' has host bits. Use 10.0.0.0/16.` */
export function mistakesIn(schema: z.ZodType, value: unknown, at: readonly string[] = []): readonly string[] {
  const { error } = schema.safeParse(value, parsing);
  if (!error) return [];
  const issues = error.issues
    .flatMap(inside)
    .map(({ code, path, message }) => ({ code, field: [...at, ...path].join('.'), message }));
  // A text also has a length, so that zod may call a text too long that has to be a list.
  const mistyped = new Set(issues.filter(({ code }) => code === 'invalid_type').map(({ field }) => field));
  return issues
    .filter(({ code, field }) => code === 'invalid_type' || !mistyped.has(field))
    .map(({ field, message }) => (field ? `${short(field)}: ${message}` : message));
}

/** Issues of the fields inside a value, if only those keep it from being one of several alternatives. */
function inside(issue: z.core.$ZodIssue): readonly z.core.$ZodIssue[] {
  if (issue.code !== 'invalid_union') return [issue];
  const fields = issue.errors.find((issues) => issues.length > 0 && issues.every(({ path }) => path.length > 0));
  return fields?.map((field) => ({ ...field, path: [...issue.path, ...field.path] })) ?? [issue];
}

/** For issues whose schema has no message of its own. */
function sentence(issue: z.core.$ZodRawIssue): string {
  const given = shown(issue.input);
  const missing = issue.input === undefined;
  switch (issue.code) {
    case 'invalid_type':
      return missing ? `is missing. Give ${noun(issue.expected)}.` : `${given} is not ${noun(issue.expected)}.`;
    case 'invalid_value':
      return `${missing ? 'is missing' : `${given} is not possible here`}. Use ${listed(issue.values)}.`;
    case 'invalid_union':
      return `${missing ? 'is missing' : `${given} is not possible here`}. ${alternatives(issue)}`.trimEnd();
    case 'unrecognized_keys': {
      return `there is no ${listed(issue.keys, 'and')} here. Possible are ${listed(keysOf(issue.inst), 'and')}.`;
    }
    case 'invalid_key':
    case 'invalid_element':
      return issue.issues[0]?.message ?? `${given} is not possible here.`;
    case 'too_small':
      return `${given} is too ${issue.origin === 'number' ? 'small' : 'short'}. Use at least ${counted(issue.minimum, issue.origin)}.`;
    case 'too_big':
      return `${given} is too ${issue.origin === 'number' ? 'large' : 'long'}. Use at most ${counted(issue.maximum, issue.origin)}.`;
    case 'not_multiple_of':
      return `${given} is not a multiple of ${issue.divisor}.`;
    default:
      return `${given} is not possible here.`;
  }
}

function keysOf(schema: unknown): readonly unknown[] {
  if (schema instanceof z.ZodObject) return Object.keys(schema.shape);
  return schema instanceof z.ZodRecord && schema.keyType instanceof z.ZodEnum ? schema.keyType.options : [];
}

/** A value as people write it, cut to a length that fits a line. */
export function shown(value: unknown): string {
  if (typeof value === 'string') return `'${short(value)}'`;
  if (typeof value === 'function') return 'a function';
  if (typeof value !== 'object' || value === null) return String(value);
  if (!Array.isArray(value) && Object.getPrototypeOf(value) !== Object.prototype) {
    return `a ${value.constructor?.name ?? 'object'}`;
  }
  try {
    return short(JSON.stringify(value));
  } catch {
    return Array.isArray(value) ? 'this list' : 'this object';
  }
}

/** Cuts a text to one line of 80 characters. */
export function short(text: string): string {
  const line = text.replace(/\p{Cc}/gu, (control) => JSON.stringify(control).slice(1, -1));
  return line.length > 80 ? `${line.slice(0, 77)}…` : line;
}

const nouns: Readonly<Record<string, string>> = {
  int: 'a whole number',
  array: 'a list',
  object: 'an object',
  record: 'an object',
  boolean: 'true or false',
};

function noun(type: string): string {
  return nouns[type] ?? `a ${type}`;
}

/** Values with commas and a conjunction between them. */
export function listed(values: readonly unknown[], conjunction = 'or'): string {
  const texts = values.map(shown);
  return texts.length > 1 ? `${texts.slice(0, -1).join(', ')} ${conjunction} ${texts.at(-1)}` : texts.join();
}

function counted(size: number | bigint, origin: string): string {
  if (origin === 'number') return String(size);
  const unit = origin === 'string' ? 'character' : 'item';
  return `${size} ${unit}${Number(size) === 1 ? '' : 's'}`;
}

/** The sentence of the alternative that fits best: all literals together, or else the last one. */
function alternatives(issue: z.core.$ZodRawIssue & { readonly code: 'invalid_union' }): string {
  const inner = issue.errors.flat();
  const literals = inner.flatMap((one) => (one.code === 'invalid_value' ? one.values : []));
  return literals.length === inner.length && literals.length > 0
    ? `Use ${listed(literals)}.`
    : (inner.at(-1)?.message ?? '');
}

import { UserError } from '../../user-error';
import { cut, fail } from './hcl-lexer';
import type { HclItem, HclValue, OnIgnored } from './hcl-tree';

export type Values = Readonly<Record<string, HclValue>>;

/** Returns the value of an item's first key: `a "b" { … }` is `a = { b = { … } }`. */
export function nested({ keys: [, ...labels], value, line }: HclItem): HclValue {
  return labels.length === 0 ? value : { kind: 'object', items: [{ keys: labels, value, line }] };
}

/** Returns the value of each key. As in Vault, lists and blocks with the same key are joined, and of two other values the last applies. */
export function valuesOf(items: readonly HclItem[], onIgnored: OnIgnored = fail): Values {
  const byKey = new Map<string, { readonly line: number; readonly values: HclValue[] }>();
  for (const item of items) {
    const [key, value] = [item.keys[0]!, nested(item)];
    const before = byKey.get(key);
    if (!before) byKey.set(key, { line: item.line, values: [value] });
    else if (before.values[0]!.kind !== value.kind)
      fail(item.line, `'${key}' is already set on line ${before.line}, with another type. Set it once.`);
    else before.values.push(value);
    if (before && value.kind === 'literal')
      onIgnored(item.line, `'${key}' is already set on line ${before.line}. Vault uses the last value. Set it once.`);
  }
  return Object.fromEntries([...byKey].map(([key, { values }]) => [key, joined(values)]));
}

function joined(all: readonly HclValue[]): HclValue {
  const last = all.at(-1)!;
  if (all.length === 1 || last.kind === 'literal') return last;
  return last.kind === 'list'
    ? { kind: 'list', values: all.flatMap((value) => (value.kind === 'list' ? value.values : [])) }
    : { kind: 'object', items: all.flatMap((value) => (value.kind === 'object' ? value.items : [])) };
}

export function namesOf(values: Values, key: string): readonly string[] {
  const value = values[key];
  if (value === undefined || (value.kind === 'object' && value.items.length === 0)) return [];
  if (value.kind !== 'list') throw new UserError(`${key} must be a list. Write ${key} = ["…"].`);
  return value.values.map((item) => {
    const text = stringOf(item);
    if (text === undefined) throw new UserError(`${key} must be a list of strings.`);
    return text;
  });
}

/** Vault reads a whole number as a string. */
export function stringOf(value: HclValue): string | undefined {
  if (value.kind !== 'literal') return undefined;
  return typeof value.value === 'string' || Number.isInteger(value.value) ? String(value.value) : undefined;
}

export function textOf<Key extends string>(values: Values, key: Key): { readonly [key in Key]?: string } {
  const value = values[key];
  if (value === undefined) return {};
  const text = stringOf(value);
  if (text === undefined) throw new UserError(`${key} must be a string.`);
  return { [key]: text } as { readonly [key in Key]?: string };
}

const SECONDS: Readonly<Record<string, number>> = {
  ...{ ns: 1e-9, us: 1e-6, µs: 1e-6, μs: 1e-6, ms: 1e-3, s: 1, m: 60, h: 3600, d: 86_400 },
};

/** Go counts nanoseconds in 63 bits. */
const MAX_SECONDS = 2 ** 63 / 1e9;

/** Reads a number of seconds, or a text such as `90s`, `1h30m` or `2d`. The result has whole milliseconds, and can be negative. */
export function secondsOf(value: HclValue, key: string): number {
  const given = value.kind === 'literal' ? value.value : '…';
  const seconds = typeof given === 'number' ? given : secondsIn(String(given));
  if (!(Math.abs(seconds) < MAX_SECONDS)) {
    throw new UserError(
      `error parsing ${key}: '${cut(String(given))}' is not a duration. Write seconds, or a text such as "90s" or "1h".`,
    );
  }
  // Zero means no limit, so a shorter time is rounded up.
  return seconds === 0 ? 0 : (Math.sign(seconds) * Math.max(1, Math.round(Math.abs(seconds) * 1000))) / 1000;
}

function secondsIn(text: string): number {
  if (/^([+-]?\d+)?$/.test(text)) return Number(text);
  if (!/^[+-]?(\d+d|((\d+(\.\d*)?|\.\d+)(ns|[uµμ]s|ms|s|m|h))+)$/.test(text)) return Number.NaN;
  const parts = [...text.matchAll(/([\d.]+)([^\d.]+)/g)].map(([, number, unit]) => Number(number) * SECONDS[unit!]!);
  return parts.reduce((total, part) => total + part, 0) * (text.startsWith('-') ? -1 : 1);
}

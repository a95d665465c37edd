import { readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TerraformStack, Testing } from 'cdktf';
import fc from 'fast-check';
import { UserError } from '../../constructs/user-error';
import { Duration } from '../../constructs/vault/duration';
import { aws } from './aws';
import { delivery } from './delivery';
import { engines } from './engines';
import { platform } from './platform';
import type { Sample } from './sample';
import { vault } from './vault';

/** By the name of their table in this folder. */
const parts = { aws, delivery, engines, platform, vault };
const samples: Readonly<Record<string, Sample>> = Object.assign({}, ...Object.values(parts));
const root = join(__dirname, '../..');

interface Row {
  readonly name: string;
  /** `nodes.min` is inside `nodes`. */
  readonly prop: string;
  readonly value: unknown;
  readonly message: string;
}

const rows = Object.keys(parts).flatMap((page) => rowsOf(readFileSync(join(root, `test/refusals/${page}.md`), 'utf8')));

function rowsOf(markdown: string): readonly Row[] {
  return markdown.split(/^## /m).flatMap((section) => {
    const name = section.split('\n', 1)[0]!.trim();
    return [...section.matchAll(/^\| `(.+?)` \| `(.+?)` \| (.+) \|$/gm)].map(([, prop, value, message]) => ({
      name,
      prop: prop!,
      value: parsed(value!.replaceAll('\\|', '|')),
      message: message!.replaceAll('\\|', '|'),
    }));
  });
}

/** JSON, `undefined`, or a duration such as `Duration.hours(1)`. */
function parsed(text: string): unknown {
  const [, unit, amount] = /^Duration\.(minutes|hours|days)\((\d+)\)$/.exec(text) ?? [];
  if (unit) return Duration[unit as 'minutes' | 'hours' | 'days'](Number(amount));
  return text === 'undefined' ? undefined : JSON.parse(text);
}

/** What a construct says to its sample's props with one of them changed: nothing where it accepts them. */
function refusal(name: string, prop: string, value: unknown): unknown {
  const stack = new TerraformStack(Testing.app({ outdir: tmpdir() }), 'stack');
  const { props, make } = samples[name]!;
  try {
    make(stack, changed(props(stack), prop.split('.'), value));
    return undefined;
  } catch (error) {
    return error;
  }
}

function changed(props: unknown, [first, ...rest]: readonly string[], value: unknown): unknown {
  if (first === undefined) return value;
  if (Array.isArray(props)) return props.with(Number(first), changed(props[Number(first)], rest, value));
  const fields = props as Readonly<Record<string, unknown>>;
  return { ...fields, [first]: changed(fields[first], rest, value) };
}

test.each(rows)('$name refuses the $prop $value', ({ name, prop, value, message }) => {
  const error = refusal(name, prop, value) as Error;
  expect(error?.message.replace(/^stack[^:]*: /, '')).toBe(`${prop}: ${message}`);
});

const interfaces = readdirSync(join(root, 'constructs'), { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts'))
  .flatMap((file) => [
    ...readFileSync(join(root, 'constructs', file), 'utf8').matchAll(
      /^export interface (\w+Props)\b[^{]*\{(.*?)^\}/gms,
    ),
  ])
  .map(([, name = '', body = '']) => ({
    name,
    props: [...body.matchAll(/^ {2}readonly (\w+)\??:/gm)].map(([, prop]) => prop!),
  }));

test('every prop of a construct has a row', () => {
  const missing = interfaces.flatMap(({ name, props }) =>
    props
      .filter((prop) => !rows.some((row) => row.name === name && row.prop.split('.')[0] === prop))
      .map((prop) => `${name}.${prop}`),
  );
  expect(missing).toEqual([]);
});

const props = interfaces.flatMap(({ name, props }) =>
  samples[name] ? props.map((prop) => [name, prop] as const) : [],
);

test.each(props)('%s.%s takes any value, or says in a sentence why not', (name, prop) => {
  fc.assert(
    fc.property(fc.anything(), (value) => {
      const error = refusal(name, prop, value);
      if (error === undefined) return;
      expect(error).toMatchObject({
        constructor: UserError,
        message: expect.stringMatching(/^stack[\w/-]*: \w+.*[.?]$/s),
      });
    }),
    { numRuns: 20 },
  );
});

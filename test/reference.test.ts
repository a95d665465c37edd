import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { fields } from '../config/schema/environment';
import { organizationSchema } from '../config/schema/organization';
import { referencePages } from '../scripts/reference/pages';

const pages = referencePages();

test('the reference is what `npm run reference` writes', () => {
  const stale = Object.keys(pages).filter((path) => readFileSync(join(__dirname, '..', path), 'utf8') !== pages[path]);
  expect(stale).toEqual([]);
});

test('the reference has nested fields with their defaults, commands of groups, and props that a construct inherits', () => {
  expect(pages['docs/reference/configuration.md']).toContain(
    '| `cluster.nodeGroups.<name>.diskGiB` | `number` | `50` |',
  );
  expect(pages['docs/reference/commands.md']).toContain('\n## snapshot restore\n');
  const [, workloadRole = ''] = pages['docs/reference/constructs.md']!.split('\n## WorkloadRole\n');
  expect(workloadRole).toContain('| `managedPolicyArns` |');
});

test('no type in the reference is unresolved, and no path is that of this machine', () => {
  const lines = Object.values(pages).join('\n').split('\n');
  expect(lines.filter((line) => /\| `any(\[\])?` \|/.test(line) || line.includes(join(__dirname, '..')))).toEqual([]);
});

/** Returns the cells of each row of a page's tables. */
const rowsOf = (page: string) => [...page.matchAll(/^\| (`.*) \|$/gm)].map(([, row = '']) => row.split(/ (?<!\\)\| /));

test('every row has a meaning, and every optional prop of a construct a default', () => {
  const rows = Object.values(pages).flatMap(rowsOf);
  expect(rows.length).toBeGreaterThan(500);
  expect(rows.filter((cells) => cells.at(-1) === '')).toEqual([]);
  const props = ['constructs', 'platform'].flatMap((name) => rowsOf(pages[`docs/reference/${name}.md`]!));
  expect(props.filter((cells) => cells[2] === '-')).toEqual([]);
});

test('the reference has the choices of commands, the props of methods, and what parameters allow', () => {
  const [commands, constructs] = [pages['docs/reference/commands.md'], pages['docs/reference/constructs.md']];
  expect(commands).toMatch(/^\| `job` .*one of `plan`, `save`, `apply`/m);
  expect(commands).toMatch(/^\| `--op <operation>` .*\*\*required\*\*; one of `read`, `list`/m);
  expect(constructs).toContain("| `onChange` | `'reloads-itself' \\| 'restart'` | **required** |");
  expect(constructs).toContain('- `bytes`: Number of bytes, from 16 to 1024.');
  // Only one of the two forms of a lifetime has it.
  expect(constructs).toContain('| `token.period` | `Duration` | none |');
});

type Schema = z.core.JSONSchema.JSONSchema;

/** Returns each field of a schema, with its path in the reference. */
function fieldsIn(schema: Schema, path: readonly string[] = []): readonly (readonly [string, Schema])[] {
  const { anyOf = [], properties = {}, additionalProperties: values } = schema;
  const inner = Object.entries({ ...properties, ...(typeof values === 'object' && { '<name>': values }) });
  return [
    ...anyOf.flatMap((one) => fieldsIn(one, path)),
    ...inner.flatMap(([name, one]) => [
      [[...path, name].join('.'), one as Schema] as const,
      ...fieldsIn(one as Schema, [...path, name]),
    ]),
  ];
}

test.each([
  ['Organization', organizationSchema],
  ['Environment', fields],
])('the defaults and limits of %s are those of its schema', (heading, schema) => {
  const section = pages['docs/reference/configuration.md']!.split('\n## ').find((one) => one.startsWith(heading))!;
  const rows = new Map(rowsOf(section).map((cells) => [cells[0], cells]));
  const all = fieldsIn(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }));
  const compared = all.flatMap(([path, { default: value, minimum, maximum }]) => {
    const [, , stated = '', meaning = ''] = rows.get(`\`${path}\``) ?? [];
    const literal = /^`([^`]+)`$/.exec(stated)?.[1]?.replaceAll("'", '"');
    const limits = [minimum, maximum].filter((one) => one && Math.abs(one) < Number.MAX_SAFE_INTEGER);
    return [
      ...(literal && value !== undefined ? [{ path, value, isStated: literal === JSON.stringify(value) }] : []),
      ...limits.map((limit) => ({ path, value: limit, isStated: new RegExp(`\\b${limit}\\b`).test(meaning) })),
    ];
  });
  expect(compared.length).toBeGreaterThan(5);
  expect(compared.filter(({ isStated }) => !isStated)).toEqual([]);
});

// TypeScript for the files of a project, formatted as Biome and Prettier would. A project needs neither of them.
import { Script } from 'node:vm';
import { isExample } from '../../config/placeholders';

export const WIDTH = 120;
export const INDENT = '  ';

export const exampleMark = '// An example: replace it.';

/** Returns a value of JSON as TypeScript, on one line. */
export function literalOf(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(literalOf).join(', ')}]`;
  if (typeof value === 'string') {
    const escaped = JSON.stringify(value).slice(1, -1);
    if (value.split("'").length > value.split('"').length) return `"${escaped}"`;
    return `'${escaped.replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
  }
  if (typeof value !== 'object' || value === null) return String(value);
  const fields = Object.entries(value).map(([key, inner]) => `${keyOf(key)}: ${literalOf(inner)}`);
  return fields.length > 0 ? `{ ${fields.join(', ')} }` : '{}';
}

/** Returns the name of a field, in quotes if it needs them. */
export function keyOf(name: string): string {
  return /^([A-Za-z_$][\w$]*|[1-9]\d*)$/.test(name) ? name : literalOf(name);
}

/**
 * Returns the lines of an object's fields. Each example value gets a line of its own, with a comment that marks it.
 *
 * @param comments Docstrings, by the name of their field.
 */
export function fieldLines(object: object, comments: Readonly<Record<string, string>> = {}, indent = INDENT): string[] {
  return Object.entries(object).flatMap(([key, value]) => [
    ...(Object.hasOwn(comments, key) ? [`${indent}/** ${comments[key]} */`] : []),
    ...linesOf(`${keyOf(key)}: `, value, indent),
  ]);
}

function linesOf(label: string, value: unknown, indent: string): string[] {
  const line = `${indent}${label}${literalOf(value)},`;
  const examples = examplesIn(value);
  const isLeaf = typeof value !== 'object' || value === null;
  if (isLeaf || (line.length <= WIDTH && (examples === 0 || (examples === 1 && Object.keys(value).length === 1))))
    return [examples > 0 ? `${line} ${exampleMark}` : line];
  const inner = indent + INDENT;
  return Array.isArray(value)
    ? [`${indent}${label}[`, ...value.flatMap((item) => linesOf('', item, inner)), `${indent}],`]
    : [`${indent}${label}{`, ...fieldLines(value, {}, inner), `${indent}},`];
}

/** Returns the number of example values in a value of JSON. */
export function examplesIn(value: unknown): number {
  if (typeof value === 'string') return Number(isExample(value));
  if (typeof value !== 'object' || value === null) return 0;
  return Object.values(value).reduce((sum: number, inner) => sum + examplesIn(inner), 0);
}

/** Returns `acmeProd` for `acme-prod`. */
export function camelCase(name: string): string {
  return name.replace(/[-_]+(\w)/g, (_, letter: string) => letter.toUpperCase());
}

/** Whether a constant or a class can have this name without hiding a global one. */
export function isFreeIdentifier(name: string): boolean {
  try {
    return (
      /^\w+$/.test(name) &&
      !(name in globalThis) &&
      Boolean(new Script(`'use strict'; async () => { const ${name} = 0; }`))
    );
  } catch {
    return false;
  }
}

/** Returns the file of an environment. */
export function environmentSource(input: { readonly name: string }): string {
  return [
    "import type { EnvironmentInput } from 'strongroom';\n",
    `export const ${camelCase(input.name)} = {`,
    ...fieldLines(input),
    '} satisfies EnvironmentInput;\n',
  ].join('\n');
}

import { loadAll } from 'js-yaml';
import { shown } from '../explain';
import { UserError } from '../user-error';

/** JSON by YAML. Guardrails read all values again, and reading YAML is slow. */
const sources = new Map<string, string>();

/**
 * Helm values as YAML that reviewers can read: a multi-line string keeps its lines, so that a plan shows which of them change.
 *
 * Tokens inside strings stay. Everything else that Terraform would interpolate is escaped. To parse the synthesized text, first replace
 * `$${` with `${` and `%%{` with `%{`.
 */
export function valuesText(values: object): string {
  const json = JSON.stringify(values);
  const yaml = `${yamlOf(values, '').trimStart()}\n`;
  sources.set(yaml, json);
  return yaml.replace(/\$\{(?!TfToken\[)|%\{/g, (opening) => opening[0] + opening);
}

/** Parses Helm values. @returns each document of the text. @throws UserError if it is not YAML. */
export function readValues(text: string): readonly unknown[] {
  const json = sources.get(text);
  return json === undefined ? loadAll(text) : [JSON.parse(json)];
}

/** Helm reads YAML 1.1, in which the listed words are not strings. */
const plainKey = /^(?!(y|n|yes|no|on|off|true|false|null)$)[a-z][\w./-]*$/i;
/** Characters that JSON writes as they are, and that YAML refuses or takes for the end of a line. */
const special = /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g;

/**
 * Returns the YAML that follows `key:`. With js-yaml, a synthesis takes 4 % longer.
 *
 * Every string is in quotes or in a block, because Terraform may replace a token with any text.
 */
function yamlOf(value: unknown, indent: string, key = ''): string {
  if (typeof value === 'string') return ` ${blockOf(value, indent) ?? quoted(value)}`;
  if (value === null || typeof value === 'boolean' || Number.isFinite(value)) return ` ${value}`;
  const inner = `${indent}  `;
  let text = '';
  if (Array.isArray(value)) {
    for (const item of value) text += `\n${indent}- ${yamlOf(item, inner, key).trimStart()}`;
    return text || ' []';
  }
  if (value === undefined || Object.getPrototypeOf(value) !== Object.prototype) {
    throw new UserError(
      `${key}: ${shown(value)} is not plain data. Use strings, numbers, booleans, lists and objects.`,
    );
  }
  for (const [name, item] of Object.entries(value)) {
    if (item === undefined) continue;
    text += `\n${indent}${plainKey.test(name) ? name : quoted(name)}:${yamlOf(item, inner, name)}`;
  }
  return text || ' {}';
}

/** Returns the lines of a text, unless it has control characters, or white space at an end that a block would lose. */
function blockOf(text: string, indent: string): string | undefined {
  if (!text.includes('\n') || /^\n*([ \t]|$)|\n\s*\n$|\n\s+$|[^\P{C}\n\t]|[\u2028\u2029]/u.test(text)) return undefined;
  const [header, lines] = text.endsWith('\n') ? ['|', text.slice(0, -1)] : ['|-', text];
  return `${header}\n${lines}`.replace(/\n(?=.)/g, `\n${indent}`);
}

function quoted(text: string): string {
  return JSON.stringify(text).replace(special, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

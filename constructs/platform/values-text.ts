import {
  DEFAULT_SCALAR_STYLE_RULES,
  type DumpOptions,
  dump,
  loadAll,
  SCALAR_STYLE,
  type ScalarStyleRule,
} from 'js-yaml';
import { shown } from '../explain';
import { escaped } from '../terraform/templates';
import { UserError } from '../user-error';

/** Helm reads YAML 1.1, in which the listed words are not strings. */
const plainKey = /^(?!(y|n|yes|no|on|off|true|false|null)$)[a-z][\w./-]*$/i;

/** Text with several lines that a block keeps: no control characters, and no white space at its ends but one line break. */
const isBlock = (text: string) =>
  text.includes('\n') && !/^\n*([ \t]|$)|\n\s*\n$|\n\s+$|[^\P{C}\n\t]|[\u2028\u2029]/u.test(text);

/** Every string is in quotes or in a block, because Terraform may replace a token with any text. */
const quoteStrings: ScalarStyleRule = (layout) => {
  const { node, isKey, presenterOptions } = layout;
  if (node.tag !== presenterOptions.schema.defaultScalarTag.tagName || (isKey && plainKey.test(node.value))) return;
  layout.style = !isKey && isBlock(node.value) ? SCALAR_STYLE.LITERAL_BLOCK : SCALAR_STYLE.DOUBLE_QUOTED;
};

const options: DumpOptions = {
  lineWidth: -1,
  noRefs: true,
  scalarStyleRules: [quoteStrings, DEFAULT_SCALAR_STYLE_RULES.fallbackToDoubleQuoted],
};

/**
 * Helm values as YAML that reviewers can read: a multi-line string keeps its lines, so that a plan shows which of them change.
 *
 * Tokens inside strings stay. Everything else that Terraform would interpolate is escaped. Pass the result on in a token,
 * so that it is not escaped again.
 *
 * @throws UserError for a value that is not plain data.
 */
export function valuesText(values: object): string {
  return escaped(dump(plainData(values, ''), options));
}

/** Parses Helm values. @returns each document of the text. @throws Error if it is not YAML. */
export function readValues(text: string): readonly unknown[] {
  return loadAll(text);
}

/** Returns a copy without the fields that are undefined. @param key Nearest key, for the error. */
function plainData(value: unknown, key: string): unknown {
  if (value === null || typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value)) return value;
  if (Array.isArray(value)) return Array.from(value, (item) => plainData(item, key));
  if (value === undefined || Object.getPrototypeOf(value) !== Object.prototype) {
    throw new UserError(
      `${key}: ${shown(value)} is not plain data. Use strings, numbers, booleans, lists and objects.`,
    );
  }
  const fields = Object.entries(value).filter(([, item]) => item !== undefined);
  return Object.fromEntries(fields.map(([name, item]) => [name, plainData(item, name)]));
}

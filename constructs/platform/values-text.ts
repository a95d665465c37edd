import { DEFAULT_SCALAR_STYLE_RULES, type DumpOptions, dump, loadAll } from 'js-yaml';

const style: DumpOptions = {
  noRefs: true,
  lineWidth: -1,
  // Terraform may replace a token with any text.
  forceQuotes: true,
  quoteStyle: 'double',
  scalarStyleRules: [
    DEFAULT_SCALAR_STYLE_RULES.tryLongOrMultilineAsBlock,
    ...Object.values(DEFAULT_SCALAR_STYLE_RULES),
  ],
};

/** YAML by JSON. Writing YAML is slow, and environments share half of their values. */
const written = new Map<string, string>();
/** JSON by YAML. Reading YAML is slow too. */
const sources = new Map<string, string>();

/**
 * Helm values as YAML that reviewers can read: a multi-line string keeps its lines, so that a plan shows which of them change.
 *
 * Tokens inside strings stay. Everything else that Terraform would interpolate is escaped. To parse the synthesized text, first replace
 * `$${` with `${` and `%%{` with `%{`.
 */
export function valuesText(values: object): string {
  const json = JSON.stringify(values);
  if (!written.has(json)) {
    const yaml = dump(values, style);
    written.set(json, yaml);
    sources.set(yaml, json);
  }
  return written.get(json)!.replace(/\$\{(?!TfToken\[)|%\{/g, (opening) => opening[0] + opening);
}

/** Parses Helm values. @returns each document of the text. @throws Error if it is not YAML. */
export function readValues(text: string): readonly unknown[] {
  const json = sources.get(text);
  return json === undefined ? loadAll(text) : [JSON.parse(json)];
}

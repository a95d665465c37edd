/** Names that PromQL itself has, besides functions, which stand before a bracket. */
const keywords = /^(and|or|unless|bool|offset|by|without|on|ignoring|group_left|group_right|inf|nan)$/i;

/** Names of the metrics in a query. */
export function metricsIn(query: string): readonly string[] {
  const bare = query
    .replace(/"(\\.|[^"\\])*"/g, '')
    .replace(/\{[^}]*\}|\[[^\]]*\]/g, '')
    .replace(/\b(by|without|on|ignoring|group_left|group_right)\s*\([^)]*\)/g, '');
  const names = [...bare.matchAll(/(?<![\w.])[a-zA-Z_:][\w:]*(?!\s*\(|\w)/g)].map(([name]) => name);
  return [...new Set(names.filter((name) => !keywords.test(name)))];
}

// Terraform reads each string of a resource as a template: it evaluates `${…}` and `%{…}`. `$${` and `%%{` are their escapes.
import { Lazy, Token } from 'cdktf';

/** Dollar signs before a token, which would escape it, or the start of an expression or directive with its escape. */
const marks = /\$+(?=\$\{TfToken\[)|\$?\$\{(?!TfToken\[)|%?%\{/g;

/** CDKTF writes a token without its braces if `${` comes before it. It does not look into other tokens. */
const hiddenOpening = Lazy.stringValue({ produce: () => '$${' });

/**
 * Returns the template that Terraform evaluates to `text`. Tokens of CDKTF stay.
 *
 * @param keeps Whether the mark at an index stays as it is. @default - none stays
 */
export function escaped(text: string, keeps: (mark: string, index: number) => boolean = () => false): string {
  let hasTokens: boolean | undefined;
  return text.replace(marks, (mark, index: number) => {
    if (keeps(mark, index)) return mark;
    if (mark.endsWith('$')) return `\${"${mark}"}`;
    if (mark.startsWith('%')) return `%${mark}`;
    hasTokens ??= Token.isUnresolved(text);
    return mark.slice(0, -2) + (hasTokens ? hiddenOpening : '$${');
  });
}

/** Returns the text that Terraform passes on. An expression stays as it is. */
export function unescaped(template: string): string {
  return template.replace(/\$(\$\{)|%(%\{)|\$\{"(\$+)"\}/g, '$1$2$3');
}

/** Returns each place in `text` that {@link escaped} changes. */
export function marksIn(text: string): readonly { readonly mark: string; readonly index: number }[] {
  if (!text.includes('{')) return [];
  return [...text.matchAll(marks)].map(({ 0: mark, index }) => ({ mark, index }));
}

/** Changes the strings and keys in lists and plain objects. @returns `value` itself if nothing changes. */
export function mapText<T>(value: T, change: (text: string) => string): T {
  if (typeof value === 'string') return (value.includes('{') ? change(value) : value) as T;
  if (Array.isArray(value)) {
    const items = value.map((item) => mapText(item, change));
    return items.some((item, index) => item !== value[index]) ? (items as T) : value;
  }
  if (!isPlainObject(value)) return value;
  const before = Object.entries(value);
  const after = mapText(before, change);
  return after === before ? value : (Object.fromEntries(after) as T);
}

export function isPlainObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value));
}

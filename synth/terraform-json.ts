/** An object of Terraform's JSON syntax: a block, or a value of type map. */
export type Block = Readonly<Record<string, unknown>>;

export function isBlock(value: unknown): value is Block {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [value];
}

/** Returns nested blocks as a list. CDKTF writes a single block as an object or as a list. */
export function blocks(value: unknown): readonly Block[] {
  return listOf(value).filter(isBlock);
}

/** Returns the strings in a list. A single string counts as a list, as in IAM policies. */
export function texts(value: unknown): readonly string[] {
  return listOf(value).filter((item) => typeof item === 'string');
}

/** Whether `value` is a string that is not empty and has no `${…}`, which only Terraform can resolve. `${name}` is text: it is not an expression. */
export function isLiteral(value: unknown): value is string {
  return typeof value === 'string' && value !== '' && !/(?<!\$)\$\{(?![A-Za-z_][\w:-]*\})/.test(value);
}

/** Whether `value` is an attribute of the element at `address`. False for a larger expression that contains the attribute. */
export function refersTo(value: unknown, { address }: { readonly address: string }): boolean {
  return typeof value === 'string' && value.startsWith(`\${${address}.`);
}

/** A value that is neither an object nor a list. */
export interface Leaf {
  /** Path of keys, joined by dots. */
  readonly path: string;
  /** Last key of the path. For an item of a list, the key of the list. */
  readonly name: string;
  readonly value: unknown;
}

export function leaves(value: unknown): readonly Leaf[] {
  const found: Leaf[] = [];
  collectLeaves(value, '', '', found);
  return found;
}

function collectLeaves(value: unknown, path: string, name: string, found: Leaf[]): void {
  if (typeof value !== 'object') {
    if (value !== undefined) found.push({ path, name, value });
  } else if (value !== null) {
    const isList = Array.isArray(value);
    for (const key in value) {
      collectLeaves((value as Block)[key], path ? `${path}.${key}` : key, isList ? name : key, found);
    }
  }
}

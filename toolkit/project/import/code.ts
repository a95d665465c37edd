// Statements of a tenant as data. They are printed as Biome would format them, and their arguments can be tried on real constructs.
import { isPlainObject } from '../../../constructs/terraform/templates';
import { Duration } from '../../../constructs/vault/duration';
import { printable } from '../../text';
import { isFreeIdentifier, keyOf, literalOf } from '../source-text';

const WIDTH = 120;

/** The imports and constants that a file uses. */
export class Names {
  /** Names by module. */
  readonly imports = new Map<string, Set<string>>();
  readonly constants = new Map<Constant, string>();
  private readonly taken = new Set('adopt asked environment existing random scope text writtenAt'.split(' '));

  imported(name: string, module = 'strongroom'): string {
    this.imports.set(module, (this.imports.get(module) ?? new Set<string>()).add(name));
    return name;
  }

  of(constant: Constant): string {
    if (!this.constants.has(constant)) {
      const { words, kind } = constant;
      const isFree = (name: string) => !this.taken.has(name) && isFreeIdentifier(name);
      let name = [words, `${words} ${kind}`, `${kind} ${words}`].map(identifierOf).find(isFree);
      for (let number = 2; !name; number++) name = [identifierOf(`${kind} ${words} ${number}`)].find(isFree);
      this.taken.add(name);
      this.constants.set(constant, name);
    }
    return this.constants.get(constant)!;
  }
}

function identifierOf(text: string): string {
  const words =
    text
      .replace(/([a-z])([A-Z])/g, '$1 $2')
      .toLowerCase()
      .match(/[a-z\d]+/g) ?? [];
  return words.map((word, index) => (index === 0 ? word : word[0]!.toUpperCase() + word.slice(1))).join('');
}

/** An expression that is not a literal. */
export class Code {
  /** @param value What it evaluates to. */
  constructor(
    readonly print: (names: Names) => string,
    readonly value?: unknown,
  ) {}

  dot(member: string, value?: unknown): Code {
    return new Code((names) => `${this.print(names)}.${member}`, value);
  }
}

/** The result of a statement. It gets a name only if another statement uses it. */
export class Constant extends Code {
  /** @param kind Noun that tells equal names apart. */
  constructor(
    readonly words: string,
    readonly kind: string,
    value?: unknown,
  ) {
    super((names) => names.of(this), value);
  }
}

export const self = new Code(() => 'this');

/** Returns `new` with a class. Its value is the name of the class. */
export function created(type: string, module?: string): Code {
  return new Code((names) => `new ${names.imported(type, module)}`, type);
}

/** Returns a duration in its largest whole unit. */
export function durationOf(seconds: number): Code {
  const units = [
    ['days', 86_400],
    ['hours', 3600],
    ['minutes', 60],
    ['seconds', 1],
  ] as const;
  const [unit, each] = units.find(([, one]) => seconds % one === 0) ?? units[3];
  return new Code(
    (names) => `${names.imported('Duration')}.${unit}(${seconds / each})`,
    Duration[unit](seconds / each),
  );
}

/** Returns props as the program would have them. */
// biome-ignore lint/suspicious/noExplicitAny: the constructs check their props themselves.
export function evaluated(value: unknown): any {
  if (value instanceof Code) return value.value;
  if (Array.isArray(value)) return value.map(evaluated);
  if (!isPlainObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, evaluated(item)]));
}

/** A call, with the comments above it. */
export interface Statement {
  readonly comments?: readonly string[];
  readonly constant?: Constant;
  readonly callee: Code;
  readonly args: readonly unknown[];
  /** Construct that the result waits for. */
  readonly after?: Code;
}

export function linesOf(
  { comments = [], constant, callee, args, after }: Statement,
  names: Names,
  indent: string,
): string[] {
  const declared = constant && names.constants.has(constant) ? `const ${names.of(constant)} = ` : '';
  const head = `${indent}${declared}${callee.print(names)}(`;
  const tail = `)${after ? `.node.addDependency(${after.print(names)})` : ''};`;
  const above = comments.map((text) => `${indent}// ${printable(text)}`.trimEnd());
  const texts = args.map((one) => inline(one, names));
  const line = head + texts.join(', ') + tail;
  if (line.length <= WIDTH) return [...above, line];
  const [last, inner] = [args.at(-1), `${indent}  `];
  const opening = `${head}${[...texts.slice(0, -1), '{'].join(', ')}`;
  if (isPlainObject(last) && opening.length <= WIDTH)
    return [...above, opening, ...fieldsOf(last, names, inner), `${indent}}${tail}`];
  return [...above, head, ...args.flatMap((one) => itemOf('', one, names, inner)), indent + tail];
}

/** Returns the lines of an object's fields. */
export function fieldsOf(object: object, names: Names, indent: string): string[] {
  return Object.entries(object).flatMap(([key, value]) => itemOf(labelOf(key, value, names), value, names, indent));
}

function itemOf(label: string, value: unknown, names: Names, indent: string): string[] {
  const [text, inner] = [inline(value, names), `${indent}  `];
  const line = `${indent}${label}${text},`;
  if (line.length <= WIDTH) return [line];
  if (Array.isArray(value))
    return [`${indent}${label}[`, ...value.flatMap((item) => itemOf('', item, names, inner)), `${indent}],`];
  if (isPlainObject(value)) return [`${indent}${label}{`, ...fieldsOf(value, names, inner), `${indent}},`];
  // A text goes to the next line, unless that gains almost nothing.
  return typeof value === 'string' && label.length > 6 ? [indent + label.trimEnd(), `${inner}${text},`] : [line];
}

function inline(value: unknown, names: Names): string {
  if (value instanceof Code) return value.print(names);
  if (Array.isArray(value)) return `[${value.map((item) => inline(item, names)).join(', ')}]`;
  if (!isPlainObject(value)) return literalOf(value);
  const fields = Object.entries(value).map(([key, item]) => labelOf(key, item, names) + inline(item, names));
  return fields.length > 0 ? `{ ${fields.join(', ')} }` : '{}';
}

function labelOf(key: string, value: unknown, names: Names): string {
  return value instanceof Constant && value.print(names) === key ? '' : `${keyOf(key)}: `;
}

import { checkNesting, fail, failAt, type HclLexer, type Token } from './hcl-lexer';
import type { HclItem, HclValue, OnIgnored } from './hcl-tree';

/**
 * Reads the JSON form of HCL 1 as Vault does, which differs from `JSON.parse`. Keys can repeat, commas in lists are optional, and an object
 * ends at the first value without a comma after it.
 */
export class JsonParser {
  private broken = false;

  constructor(
    private readonly lexer: HclLexer,
    private readonly onIgnored?: OnIgnored,
  ) {}

  file(): readonly HclItem[] {
    this.lexer.next();
    const items = this.items(1);
    const line = this.lexer.nextLine();
    if (line) this.syntax(line, 'text follows the end of the JSON object. Vault ignores it. Use one object.');
    return items;
  }

  private items(depth: number): readonly HclItem[] {
    const items: HclItem[] = [];
    let token = this.lexer.next();
    while (token.type !== 'end' && !is(token, '}')) {
      if (token.type !== 'string') failAt(token, "a name in quotes or '}'");
      const colon = this.lexer.next();
      if (!is(colon, ':')) failAt(colon, "':'");
      items.push({ keys: [String(token.value)], value: this.value(this.lexer.next(), depth), line: token.line });
      token = this.lexer.next();
      if (token.type === 'name') failAt(token, "',' or '}'");
      if (!is(token, ',')) break;
      token = this.lexer.next();
    }
    if (token.type === 'end') this.syntax(token.line, "a '}' is missing. Check that the text is complete.");
    else if (!is(token, '}')) this.syntax(token.line, 'a comma is missing. Vault ignores text after this place.');
    return items;
  }

  private value(token: Token, depth: number): HclValue {
    const { type, value, line } = token;
    checkNesting(depth, line);
    if (is(token, '{')) return { kind: 'object', items: this.items(depth + 1) };
    if (is(token, '[')) return { kind: 'list', values: this.list(depth + 1) };
    if (type === 'string' || type === 'number') return { kind: 'literal', value };
    if (isBoolean(token)) return { kind: 'literal', value: value === 'true' };
    return type === 'name' && value === 'null' ? { kind: 'literal', value: '' } : failAt(token, 'a value');
  }

  private list(depth: number): readonly HclValue[] {
    const values: HclValue[] = [];
    let opened = 0;
    for (let token = this.lexer.next(); !is(token, ']'); token = this.lexer.next()) {
      if (is(token, '[')) checkNesting(depth + ++opened, token.line);
      // The JSON is valid, so this is not an error for a caller without `onIgnored`.
      else if (isBoolean(token))
        this.onIgnored?.(token.line, `Vault ignores ${token.value} in a list in JSON. Write the policy in HCL.`);
      else if (token.type === 'name') failAt(token, 'a value');
      else if (!is(token, ',')) values.push(this.value(token, depth));
    }
    if (opened > 0)
      this.syntax(this.lexer.nextLine() ?? 1, 'Vault does not read a list in a list in JSON. Write the policy in HCL.');
    return values;
  }

  /** Reports only the first mistake, because it causes the others. */
  private syntax(line: number, message: string): void {
    if (!this.broken) (this.onIgnored ?? fail)(line, message);
    this.broken = true;
  }
}

function is({ type, value }: Token, sign: string): boolean {
  return type === 'sign' && value === sign;
}

function isBoolean({ type, value }: Token): boolean {
  return type === 'name' && (value === 'true' || value === 'false');
}

/** Turns JSON into blocks as Vault does. A list of objects repeats its key. The keys of an object that has only objects become labels. */
export function flattened(items: readonly HclItem[]): readonly HclItem[] {
  return items.flatMap(({ keys, value, line }) => {
    if (value.kind === 'literal') return { keys, value, line };
    const inner: readonly HclItem[] =
      value.kind === 'list'
        ? value.values.map((one) => ({ keys, value: one, line }))
        : value.items.map((item) => ({ ...item, keys: [...keys, ...item.keys] }));
    if (inner.length > 0 && inner.every((item) => item.value.kind === 'object')) return flattened(inner);
    return { keys, line, value: value.kind === 'list' ? value : { kind: 'object', items: flattened(value.items) } };
  });
}

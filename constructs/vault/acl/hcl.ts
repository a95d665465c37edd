import { JsonParser } from './hcl-json';
import { checkNesting, cut, fail, failAt, HclLexer, type Token } from './hcl-lexer';
import type { HclItem, HclValue, OnIgnored } from './hcl-tree';

/** @public */
export type { HclItem, HclObject, HclValue } from './hcl-tree';

/**
 * Reads HCL 1, the language of Vault's policies, or its JSON form. The maintained parsers on npm read HCL 2, which refuses some valid
 * policies, for example two attributes on one line.
 *
 * @throws UserError that begins with the line, also for an attribute that is set twice.
 */
export function parseHcl(
  text: string,
  onIgnored?: OnIgnored,
): { readonly json: boolean; readonly items: readonly HclItem[] } {
  const json = text.trimStart().startsWith('{');
  const lexer = new HclLexer(text, json);
  return { json, items: json ? new JsonParser(lexer, onIgnored).file() : new Parser(lexer).items('end', 0) };
}

class Parser {
  private token: Token;

  constructor(private readonly lexer: HclLexer) {
    this.token = lexer.next();
  }

  items(end: '}' | 'end', depth: number): readonly HclItem[] {
    const items: HclItem[] = [];
    const assigned = new Map<string, number>();
    while (!this.take(end)) {
      const { type, line } = this.token;
      const keys: string[] = [];
      while (this.isKey()) keys.push(String(this.next().value));
      if (keys.length === 0) failAt(this.token, end === '}' ? "a name or '}'" : 'a name');
      if (!this.isSign('{')) {
        if (keys.length > 1) failAt(this.token, `'{' after ${keys.slice(0, 5).join(' ')}`);
        if (!this.take('=')) failAt(this.token, `'=' or '{' after ${cut(keys[0]!)}`);
        // Vault compares the spelling, so a key with quotes differs from the same key without them.
        const spelling = `${type} ${keys[0]}`;
        const before = assigned.get(spelling);
        if (before) fail(line, `'${keys[0]}' is already set on line ${before}. Vault 2 refuses that. Set it once.`);
        assigned.set(spelling, line);
      }
      checkNesting(depth + keys.length, line);
      items.push({ keys, value: this.value(depth + keys.length), line });
      this.take(',');
    }
    return items;
  }

  private value(depth: number): HclValue {
    checkNesting(depth, this.token.line);
    if (this.take('{')) return { kind: 'object', items: this.items('}', depth) };
    if (this.take('[')) return this.list(depth);
    const { type, value } = this.token;
    if (type !== 'string' && type !== 'number' && !this.isBoolean()) failAt(this.token, 'a value');
    this.next();
    return { kind: 'literal', value: type === 'name' ? value === 'true' : value };
  }

  private list(depth: number): HclValue {
    const values: HclValue[] = [];
    while (!this.take(']')) {
      if (this.take(',')) continue;
      const value = this.value(depth + 1);
      values.push(value);
      if (value.kind !== 'list' && !this.isSign(']') && !this.take(',')) failAt(this.token, "',' or ']'");
    }
    return { kind: 'list', values };
  }

  private isKey(): boolean {
    const { type, heredoc } = this.token;
    return (type === 'name' && !this.isBoolean()) || (type === 'string' && !heredoc);
  }

  private isBoolean(): boolean {
    const { type, value } = this.token;
    return type === 'name' && (value === 'true' || value === 'false');
  }

  private isSign(sign: string): boolean {
    return this.token.type === (sign === 'end' ? 'end' : 'sign') && this.token.value === sign;
  }

  private take(sign: string): boolean {
    const found = this.isSign(sign);
    if (found) this.next();
    return found;
  }

  private next(): Token {
    const { token } = this;
    this.token = this.lexer.next();
    return token;
  }
}

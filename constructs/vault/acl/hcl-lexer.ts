import { UserError } from '../../user-error';

export interface Token {
  readonly type: 'name' | 'string' | 'number' | 'sign' | 'end';
  readonly value: string | number;
  readonly line: number;
  readonly heredoc?: true;
}

/** Splits HCL 1 or JSON into tokens. */
export class HclLexer {
  private at = 0;
  private line = 1;

  constructor(
    private readonly text: string,
    private readonly json: boolean,
  ) {
    const reserved = text.search(/[\0\uE123]/);
    if (reserved >= 0) this.unexpected(reserved, text.slice(0, reserved).split('\n').length);
  }

  /** Returns the next token. At the end of the text it always returns the token `end`. */
  next(): Token {
    const more = this.nextLine() !== undefined;
    const { line, json } = this;
    if (!more) return { type: 'end', value: 'end', line };
    if (this.text[this.at] === '"') return { type: 'string', value: this.string(), line };
    const sign = this.read(json ? /[{}[\],:]/y : /[{}[\],=]/y);
    if (sign) return { type: 'sign', value: sign, line };
    const heredoc = !json && this.read(/<<-?[\p{L}\p{Nd}_]+\r?\n/uy);
    if (heredoc) return { type: 'string', value: this.heredoc(heredoc.slice(2).trim()), line, heredoc: true };
    const name = this.read(/[\p{L}_][\p{L}\p{Nd}_.-]*/uy);
    if (name) return { type: 'name', value: name, line };
    const number = this.read(/-?(?:0[xX][0-9a-fA-F]+|\d+(?:\.\d*)?(?:[eE][+-]?\d+)?)|\.\d+(?:[eE][+-]?\d+)?/y);
    if (number && json && /^-?0[\dxX]/.test(number)) fail(line, `${number} is not a number in JSON.`);
    if (number) return { type: 'number', value: numberOf(number, line), line };
    return this.unexpected(this.at, line);
  }

  /** Skips spaces and comments, and returns the line of the next token. Returns `undefined` at the end of the text. */
  nextLine(): number | undefined {
    while (this.read(this.json ? /[ \t\r\n]+/y : /[ \t\r\n]+|#[^\n]*|\/\/[^\n]*|\/\*[\s\S]*?\*\//y));
    return this.at < this.text.length ? this.line : undefined;
  }

  private unexpected(at: number, line: number): never {
    const code = this.text.codePointAt(at)!;
    const two = this.text.slice(at, at + 2);
    if (code === 0xfeff) fail(line, 'Vault refuses the byte order mark (U+FEFF). Save the text as UTF-8 without one.');
    if (code < 0x20 || code > 0x7e) {
      const name = `U+${code.toString(16).toUpperCase().padStart(4, '0')}`;
      const quote = /[‘’“”„]/.test(two[0]!);
      fail(line, `Vault refuses the character ${name} here. ${quote ? 'Use straight quotes: "…".' : 'Delete it.'}`);
    }
    if (this.json && /^(#|\/\/|\/\*)/.test(two)) fail(line, 'Vault refuses comments in JSON. Delete it, or use HCL.');
    return fail(line, two === '/*' ? "a comment is not closed. Write '*/' at its end." : `unexpected '${two}'.`);
  }

  private read(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const [found] = pattern.exec(this.text) ?? [];
    if (!found) return undefined;
    this.at += found.length;
    for (const character of found) if (character === '\n') this.line += 1;
    return found;
  }

  /** Everything within `${…}` stays as it is, quotes included. */
  private string(): string {
    const { line } = this;
    let value = '';
    for (this.at += 1; this.text[this.at] !== '"'; ) {
      const next = this.text[this.at];
      if (next === undefined || next === '\n')
        fail(line, "a string is not closed. Write '\"' at its end, and \\n for a line break.");
      if (next === '\\') value += this.escape(line);
      else if (!this.json && this.read(/\$\{/y)) value += `\${${this.interpolation(line)}`;
      else value += this.read(/[^"\\\n$]+|\$/y)!;
    }
    this.at += 1;
    return value;
  }

  private interpolation(line: number): string {
    let raw = '';
    for (let depth = 1; depth > 0; ) {
      const piece = this.read(/[^{}]*[{}]/y) ?? fail(line, "a string has '${' without '}'.");
      const [invalid] = /^\\.?/s.exec(piece.replace(ESCAPES, '').replace(/^[^\\]*/, '')) ?? [];
      if (invalid) notAnEscape(line, invalid);
      depth += piece.endsWith('{') ? 1 : -1;
      raw += piece;
    }
    return raw;
  }

  private escape(line: number): string {
    const bytes = this.read(/(?:\\[0-3][0-7]{2}|\\x[0-9a-fA-F]{2})+/y);
    if (bytes) return Buffer.from(bytes.split('\\').slice(1).map(byteOf)).toString();
    const found = this.read(ESCAPE) ?? notAnEscape(line, this.text.slice(this.at, this.at + 2));
    if (found.length === 2) return CHARACTERS[found[1]!] ?? found[1]!;
    const code = Number.parseInt(found.slice(2), 16);
    if (code > 0x10ffff) fail(line, `'${found}' is not a character. Write the character itself.`);
    return String.fromCodePoint(code);
  }

  private heredoc(anchor: string): string {
    const { line } = this;
    const name = anchor.replace('-', '');
    const indented = anchor !== name;
    const lines: string[] = [];
    for (;;) {
      const next =
        this.read(/[^\n]*\n/y) ??
        fail(line, `the heredoc has no end. Write ${name} on a line of its own${indented ? ', indented' : ''}.`);
      const content = next.replace(/\r?\n$/, '');
      // Vault requires the last line to be as long as the anchor with its hyphen.
      if (content.trimStart() === name && content.length >= anchor.length) {
        const indent = content.slice(0, -name.length);
        const strip = indented && lines.every((text) => text.startsWith(indent));
        return lines.map((text) => (strip ? text.slice(indent.length) : text)).join('');
      }
      lines.push(`${content}\n`);
    }
  }
}

const ESCAPE = /\\(?:[abfnrtv\\"]|[0-3][0-7]{2}|x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8})/y;
const ESCAPES = new RegExp(ESCAPE, 'g');

function notAnEscape(line: number, found: string): never {
  const advice = found === '\\/' ? 'Vault refuses it, also in JSON. Write / alone.' : 'Write \\\\ for a backslash.';
  fail(line, `'${found}' is not an escape sequence. ${advice}`);
}

function byteOf(digits: string): number {
  return digits.startsWith('x') ? Number.parseInt(digits.slice(1), 16) : Number.parseInt(digits, 8);
}

const CHARACTERS: Readonly<Record<string, string>> = {
  ...{ a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' },
};

function numberOf(text: string, line: number): number {
  const digits = text.replace(/^-/, '');
  const octal = /^0\d+$/.test(digits);
  if (octal && /[89]/.test(digits)) fail(line, `${text} is not an octal number.`);
  const value = octal ? Number.parseInt(digits, 8) : Number(digits);
  if (!Number.isFinite(value) || (/^(\d+|0[xX].*)$/.test(digits) && value > 2 ** 63))
    fail(line, `${text} is too large.`);
  return text.startsWith('-') && value !== 0 ? -value : value;
}

export function fail(line: number, message: string): never {
  throw new UserError(`line ${line}: ${message}`);
}

/** Vault has no such limit. A policy needs about 6 levels. */
export const MAX_NESTING = 100;

export function checkNesting(depth: number, line: number): void {
  if (depth > MAX_NESTING) fail(line, `lists and blocks are nested deeper than ${MAX_NESTING} levels, the limit.`);
}

export function failAt({ type, value, line }: Token, wanted: string): never {
  fail(line, `expected ${wanted}, found ${type === 'end' ? 'the end of the text' : `'${cut(String(value))}'`}.`);
}

/** Shortens a text for a message. */
export function cut(text: string): string {
  return text.length > 200 ? `${text.slice(0, 200)}…` : text;
}

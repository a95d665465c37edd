// Edits the files of a user. The parser only finds positions, so all other text stays as it is.
// TypeScript is slow to load. Only the commands that edit a file may import this module.
import ts from 'typescript';
import { INDENT, WIDTH } from './source-text';

/** Finds an expression in a file. Returns undefined if there is none, or more than one. */
export type Locator = (file: ts.SourceFile) => ts.Expression | undefined;

/** Locates the value of a constant at the top level. */
export function constantNamed(name: string): Locator {
  return (file) => {
    const constants = file.statements
      .filter(ts.isVariableStatement)
      .flatMap(({ declarationList }) => declarationList.declarations);
    return unwrapped(only(constants.filter((constant) => textOf(constant.name) === name))?.initializer);
  };
}

/** Locates the first argument of a call, or the constant that the argument names. */
export function argumentOf(callee: string): Locator {
  const isCall = (node: ts.Node): node is ts.CallExpression =>
    ts.isCallExpression(node) &&
    textOf(ts.isPropertyAccessExpression(node.expression) ? node.expression.name : node.expression) === callee;
  return (file) => {
    const argument = unwrapped(only(outermost(file, isCall))?.arguments[0]);
    return argument && ts.isIdentifier(argument) ? constantNamed(argument.text)(file) : argument;
  };
}

/** Locates the object whose field `name` has this value. */
export function objectNamed(name: string): Locator {
  const isNamed = (node: ts.Node): node is ts.ObjectLiteralExpression => textOf(fieldValue(node, 'name')) === name;
  return (file) => only(outermost(file, isNamed));
}

/** Locates the value of a field. */
export function fieldOf(object: Locator, name: string): Locator {
  return (file) => fieldValue(object(file), name);
}

/** Whether an object names a field. What a spread adds does not count. */
export function hasField(source: string, object: Locator, name: string): boolean {
  return fieldIn(object(parse(source)), name) !== undefined;
}

/** Whether the code has an identifier. Comments and strings do not count. */
export function usesName(source: string, name: string): boolean {
  const isName = (node: ts.Node): node is ts.Identifier => ts.isIdentifier(node) && node.text === name;
  return outermost(parse(source), isName).length > 0;
}

/** Adds the import of `name` from `./<path>` in alphabetical order, with the quotes and the semicolon of the first import. */
export function withImport(source: string, name: string, path: string): string {
  const file = parse(source);
  const imports = file.statements.filter(ts.isImportDeclaration);
  const [first] = imports;
  const quote = first?.moduleSpecifier.getText()[0] ?? "'";
  const semicolon = !first || first.getText().endsWith(';') ? ';' : '';
  const line = `import { ${name} } from ${quote}./${path}${quote}${semicolon}`;
  const previous = imports.findLast(({ moduleSpecifier }) => {
    const module = textOf(moduleSpecifier) ?? '';
    return !module.startsWith('./') || module < `./${path}`;
  });
  if (!previous) return inserted(source, file.statements[0]?.getStart(file, !first) ?? 0, line + newlineOf(source));
  const end = ts.getTrailingCommentRanges(source, previous.end)?.at(-1)?.end ?? previous.end;
  return inserted(source, end, newlineOf(source) + line);
}

/** Adds an item at the end of a list, also before a call such as `.concat(…)`. Returns undefined if the list is not written out. */
export function withItem(source: string, locate: Locator, item: string): string | undefined {
  let list = locate(parse(source));
  while (list && ts.isCallExpression(list) && ts.isPropertyAccessExpression(list.expression))
    list = unwrapped(list.expression.expression);
  return list && ts.isArrayLiteralExpression(list) ? appended(source, list, list.elements, item) : undefined;
}

/** Adds a field, given as `name: value`, at the end of an object. Returns undefined if the object is not written out. */
export function withField(source: string, locate: Locator, field: string): string | undefined {
  const object = locate(parse(source));
  return object && ts.isObjectLiteralExpression(object)
    ? appended(source, object, object.properties, field)
    : undefined;
}

function appended(
  source: string,
  literal: ts.Node,
  members: ts.NodeArray<ts.Node>,
  member: string,
): string | undefined {
  const [open, close] = [members.pos, literal.end - 1];
  // The parser accepts a file that ends before the closing bracket.
  if (close < members.end) return undefined;
  const last = members.at(-1);
  const before = source.slice(0, members.end) + (last && !members.hasTrailingComma ? ',' : '');
  const comments = source.slice(members.end, close).trimEnd();
  const after = source.slice(close);

  const newline = newlineOf(source);
  const outer = indentAt(source, open);
  const isBelowBracket = last && source.slice(open, last.getStart()).includes('\n');
  const inner = isBelowBracket
    ? indentAt(source, last.getStart())
    : outer + (/^[ \t]+(?=\w)/m.exec(source)?.[0] ?? INDENT);
  const onItsLine = `${newline}${inner}${member},${newline}${outer}`;
  if (source.slice(open, close).includes('\n')) return before + comments + onItsLine + after;

  const padding = last ? source.slice(members.end + comments.length, close) : after.startsWith('}') ? ' ' : '';
  const inline = `${before}${comments}${last ? ' ' : padding}${member}${padding}`;
  const line = inline.slice(inline.lastIndexOf('\n') + 1) + after.split(newline, 1)[0];
  if (line.length <= WIDTH) return inline + after;
  const others = `${before.slice(open)}${comments}`.trim();
  return source.slice(0, open) + (others && newline + inner + others) + onItsLine + after;
}

function parse(source: string): ts.SourceFile {
  return ts.createSourceFile('source.ts', source, ts.ScriptTarget.Latest, true);
}

/** Returns the matching nodes, without those inside another match. */
function outermost<Match extends ts.Node>(node: ts.Node, matches: (node: ts.Node) => node is Match): readonly Match[] {
  if (matches(node)) return [node];
  const found: Match[] = [];
  node.forEachChild((child) => void found.push(...outermost(child, matches)));
  return found;
}

/** Returns an expression without parentheses, `as` and `satisfies`. */
function unwrapped(node: ts.Expression | undefined): ts.Expression | undefined {
  return node &&
    (ts.isParenthesizedExpression(node) || ts.isAssertionExpression(node) || ts.isSatisfiesExpression(node))
    ? unwrapped(node.expression)
    : node;
}

function fieldIn(object: ts.Node | undefined, name: string): ts.ObjectLiteralElementLike | undefined {
  if (!object || !ts.isObjectLiteralExpression(object)) return undefined;
  return object.properties.findLast((field) => textOf(field.name) === name);
}

function fieldValue(object: ts.Node | undefined, name: string): ts.Expression | undefined {
  const field = fieldIn(object, name);
  return field && ts.isPropertyAssignment(field) ? unwrapped(field.initializer) : undefined;
}

function textOf(node: ts.Node | undefined): string | undefined {
  return node && (ts.isIdentifier(node) || ts.isStringLiteralLike(node)) ? node.text : undefined;
}

function only<Item>(items: readonly Item[]): Item | undefined {
  return items.length === 1 ? items[0] : undefined;
}

function inserted(source: string, position: number, text: string): string {
  return source.slice(0, position) + text + source.slice(position);
}

function indentAt(source: string, position: number): string {
  return /^[ \t]*/.exec(source.slice(source.lastIndexOf('\n', position - 1) + 1))![0];
}

function newlineOf(source: string): string {
  return source.includes('\r\n') ? '\r\n' : '\n';
}

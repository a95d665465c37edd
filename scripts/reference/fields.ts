import ts from 'typescript';
import { code, table } from './markdown';
import { docstringOf, notesOf, type Source } from './source';

/** Returns a table of all fields of a type. Fields of objects without a name follow their parent, as `network.cidr`. */
export function fieldTable(source: Source, type: ts.Type, head = 'field'): string {
  return table([head, 'type', 'default', 'meaning'], rowsOf(source, type, '', []));
}

const WHOLE = ts.TypeFormatFlags.NoTruncation | ts.TypeFormatFlags.UseAliasDefinedOutsideCurrentScope;

type Row = readonly string[];

function rowsOf(source: Source, type: ts.Type, prefix: string, parents: readonly ts.Type[]): readonly Row[] {
  const { checker } = source;
  const alternatives = (type.isUnion() ? type.types : [type]).filter((one) => one.getProperties().length > 0);
  const fields = alternatives.flatMap((one) => one.getProperties());
  if (fields.length > 0 && fields.every(({ declarations = [] }) => declarations.length === 0)) {
    return keyRows(source, fields, prefix, parents);
  }
  const rows = fields.flatMap((field) => {
    const own = checker.getNonNullableType(checker.getTypeOfSymbol(field));
    if (own.flags & ts.TypeFlags.Never) return [];
    const name = prefix + field.name;
    const docstring = docstringOf(source, field);
    const everywhere = alternatives.every((one) => one.getProperty(field.name));
    const given = everywhere && !(field.flags & ts.SymbolFlags.Optional) ? '**required**' : defaultOf(field);
    const tag = docstring.tag('default');
    const shownDefault = tag === undefined ? given : tag.startsWith('- ') ? tag.slice(2) : code(tag);
    const meaning = [docstring.text, ...notesOf(docstring)].join(' ');
    const inner = parents.includes(own) ? [] : innerObjects(checker, own, name);
    return [
      [code(name), code(writtenType(field, own) ?? typeName(checker, own)), shownDefault, meaning],
      ...inner.flatMap(([object, path]) => rowsOf(source, object, `${path}.`, [...parents, own])),
    ];
  });
  return rows.filter(([name], index) => rows.findIndex(([other]) => other === name) === index);
}

/** Returns one row for all keys of a record, which have the same type and no docstrings. */
function keyRows(
  source: Source,
  keys: readonly ts.Symbol[],
  prefix: string,
  parents: readonly ts.Type[],
): readonly Row[] {
  const { checker } = source;
  const [name, type] = [`${prefix}<key>`, checker.getNonNullableType(checker.getTypeOfSymbol(keys[0]!))];
  const names = keys.map((key) => code(key.name)).sort();
  const given = keys[0]!.flags & ts.SymbolFlags.Optional ? '-' : '**required**';
  return [
    [code(name), code(typeName(checker, type)), given, `Keys: ${names.join(', ')}.`],
    ...innerObjects(checker, type, name).flatMap(([object, path]) => rowsOf(source, object, `${path}.`, parents)),
  ];
}

/** Returns the type of a field as the source has it, if it belongs to a package that is not loaded. */
function writtenType({ declarations: [declaration] = [] }: ts.Symbol, type: ts.Type): string | undefined {
  const unresolved = type.flags & ts.TypeFlags.Any;
  return unresolved && declaration && ts.isPropertySignature(declaration) ? declaration.type?.getText() : undefined;
}

/** Returns the default of a field without `@default`, from its schema. */
function defaultOf({ declarations: [declaration] = [] }: ts.Symbol): string {
  const schema = declaration && ts.isPropertyAssignment(declaration) ? declaration.initializer : undefined;
  if (!schema || !ts.isCallExpression(schema) || !ts.isPropertyAccessExpression(schema.expression)) return '-';
  const [value] = schema.arguments;
  if (!value || !/^(default|prefault)$/.test(schema.expression.name.text)) return '-';
  return value.getText() === '{}' ? 'the defaults of its fields' : code(value.getText());
}

/** Whether a type is data whose fields belong in the table. Classes have sections of their own. */
export function isData(checker: ts.TypeChecker, type: ts.Type): boolean {
  if (type.isIntersection()) return type.types.every((one) => isData(checker, one));
  if (!(type.flags & ts.TypeFlags.Object) || checker.isArrayLikeType(type)) return false;
  const fields = type.getProperties();
  const behaves = (field: ts.Symbol) => field.flags & ts.SymbolFlags.Method || field.name === 'node';
  const isClass = (type.symbol?.flags ?? 0) & ts.SymbolFlags.Class;
  return fields.length > 0 && !isClass && !fields.some(behaves);
}

/** Returns the type of the elements of a list or a record, and how a path continues there. */
function elementOf(checker: ts.TypeChecker, type: ts.Type): readonly [ts.Type, string] | undefined {
  if (!(type.flags & ts.TypeFlags.Object)) return undefined;
  if (checker.isArrayLikeType(type)) return [type.getNumberIndexType()!, '[]'];
  const value = type.getStringIndexType();
  return value && [value, '.<name>'];
}

/** Whether a type has lists of itself, as a JSON value has. */
const isRecursive = (checker: ts.TypeChecker, type: ts.Type): boolean =>
  type.isUnion() && type.types.some((one) => elementOf(checker, one)?.[0] === type);

function innerObjects(checker: ts.TypeChecker, type: ts.Type, path: string): readonly (readonly [ts.Type, string])[] {
  if (isRecursive(checker, type)) return [];
  // A field that only some of these alternatives have is not required.
  if (type.isUnion() && type.types.every((one) => isData(checker, one))) return [[type, path]];
  if (type.isUnion()) return type.types.flatMap((one) => innerObjects(checker, one, path));
  const element = elementOf(checker, type);
  if (element) return innerObjects(checker, element[0], path + element[1]);
  return isData(checker, type) ? [[type, path]] : [];
}

/** Returns a type as TypeScript writes it, with `object` for those whose fields follow. */
function typeName(checker: ts.TypeChecker, type: ts.Type): string {
  if (type.flags & ts.TypeFlags.Boolean) return 'boolean';
  if (type.isUnion() && !isRecursive(checker, type)) {
    const names = [...new Set(type.types.map((one) => typeName(checker, one)))].filter((one) => one !== 'undefined');
    // The checker orders alternatives by when it has first seen them.
    const sorted = names.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
    const merged = sorted.includes('true') && sorted.includes('false') ? ['boolean'] : [];
    return [...merged, ...sorted.filter((one) => merged.length === 0 || !/^(true|false)$/.test(one))].join(' | ');
  }
  const element = elementOf(checker, type);
  if (element) {
    const inner = typeName(checker, element[0]);
    return element[1] === '[]' ? `${inner.includes(' ') ? `(${inner})` : inner}[]` : `Record<string, ${inner}>`;
  }
  return isData(checker, type) ? 'object' : checker.typeToString(type, undefined, WHOLE).replaceAll('"', "'");
}

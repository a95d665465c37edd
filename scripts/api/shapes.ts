import ts from 'typescript';
import { byName, type Entry } from './entry';

/** A type as text. An object without a public name is written as `object`, and its members are the children. */
type Shape = Required<Pick<Entry, 'type' | 'children'>>;

interface Place {
  /** Types that are being described, to end a recursion. */
  readonly within: readonly ts.Type[];
  /** Write `string` instead of `"text"`: the value of a constant is not part of its type. */
  readonly widen?: boolean;
}

/** Describes types by their structure. The text does not depend on the file or the order of their declarations. */
export class Shapes {
  /** Names of types that zod infers. The compiler does not remember those. */
  private readonly inferred: ReadonlyMap<ts.Type, string>;

  /** @param names Public names of types. All other types of the library are written out. */
  constructor(
    private readonly program: ts.Program,
    private readonly names: ReadonlyMap<ts.Symbol, string>,
    private readonly checker = program.getTypeChecker(),
  ) {
    this.inferred = new Map([...names].map(([symbol, name]) => [checker.getDeclaredTypeOfSymbol(symbol), name]));
  }

  /** Describes an export. One name can be both a value and a type. */
  exported(name: string, symbol: ts.Symbol): readonly Entry[] {
    const { checker } = this;
    const place = { within: [] };
    if (symbol.flags & ts.SymbolFlags.Class) {
      const [instance, statics] = [checker.getDeclaredTypeOfSymbol(symbol), checker.getTypeOfSymbol(symbol)];
      const constructors = statics.getConstructSignatures().filter(({ declaration }) => !isPrivate(declaration));
      const children = [
        ...this.bases(instance).map((base) => ({ name: `extends ${base}`, children: [] })),
        ...constructors.map((signature) => ({ name: 'new', ...this.signature(signature, place) })),
        ...this.members([statics], place).map((member) => ({ ...member, name: `static ${member.name}` })),
        ...this.members([instance], place),
      ];
      return [{ name: `class ${name}`, children }];
    }
    const entries: Entry[] = [];
    if (symbol.flags & ts.SymbolFlags.Type) {
      const type = checker.getDeclaredTypeOfSymbol(symbol);
      entries.push({ name: `type ${name}`, ...this.of([type], place, type) });
    }
    if (symbol.flags & ts.SymbolFlags.Value) {
      entries.push({ name: `value ${name}`, ...this.of([checker.getTypeOfSymbol(symbol)], { ...place, widen: true }) });
    }
    return entries;
  }

  /** Describes a value that has one of several types. @param own Type that is written out although it has a name. */
  of(types: readonly ts.Type[], place: Place = { within: [] }, own?: ts.Type): Shape {
    const { checker } = this;
    const all = types.flatMap((type) => (type.isUnion() ? type.types : [type]));
    const shapes: Shape[] = [];
    const [items, objects]: [ts.Type[], ts.Type[]] = [[], []];
    for (const type of new Set(all)) {
      const name = type === own ? undefined : this.nameOf(type);
      const inner = { ...place, within: [...place.within, type] };
      const [calls, constructs] = [type.getCallSignatures(), type.getConstructSignatures()];
      if (!(type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)) || isBranded(type)) {
        shapes.push(leaf(this.primitive(place.widen ? checker.getBaseTypeOfLiteralType(type) : type)));
      } else if (place.within.includes(type)) shapes.push(leaf(name ?? 'recursive'));
      else if (checker.isArrayType(type) || (checker.isTupleType(type) && place.widen)) items.push(type);
      else if (checker.isTupleType(type)) shapes.push(this.applied('Tuple', type, inner));
      else if (name) shapes.push(name === 'ZodType' ? leaf(name) : this.applied(name, type, inner));
      else if (calls.length + constructs.length > 0) {
        shapes.push(...calls.map((signature) => this.signature(signature, inner)));
        const made = constructs.map((signature) => this.signature(signature, inner));
        shapes.push(...made.map((shape) => ({ ...shape, type: `new ${shape.type}` })));
      } else objects.push(type);
    }
    const inner = { ...place, within: [...place.within, ...items, ...objects] };
    if (items.length > 0) {
      const item = this.of(
        items.flatMap((type) => checker.getTypeArguments(type as ts.TypeReference)),
        inner,
      );
      shapes.push({ ...item, type: `Array<${item.type}>` });
    }
    if (objects.length > 0) shapes.push(this.object(objects, inner));
    const texts = new Set(shapes.map(({ type }) => type));
    if (texts.has('true') && texts.delete('false') && texts.delete('true')) texts.add('boolean');
    const alternatives = [...texts].sort().map((text) => (texts.size > 1 && text.includes('=>') ? `(${text})` : text));
    return {
      type: alternatives.join(' | ') || 'never',
      children: shapes.flatMap(({ children }) => children).sort(byName),
    };
  }

  private primitive(type: ts.Type): string {
    return this.checker.typeToString(type, undefined, ts.TypeFormatFlags.NoTruncation);
  }

  private nameOf(type: ts.Type): string | undefined {
    const { aliasSymbol, symbol } = type;
    const known = (aliasSymbol && this.names.get(aliasSymbol)) ?? this.names.get(symbol) ?? this.inferred.get(type);
    if (known) return known;
    if (!symbol || !(symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface))) return undefined;
    if (symbol.declarations?.[0]?.getSourceFile().fileName.includes('/node_modules/zod/')) return 'ZodType';
    return this.isForeign(symbol) ? symbol.name : undefined;
  }

  private isForeign({ declarations = [] }: ts.Symbol): boolean {
    const file = declarations[0]?.getSourceFile();
    return Boolean(file && (this.program.isSourceFileDefaultLibrary(file) || file.fileName.includes('/node_modules/')));
  }

  /** A name with its type arguments. */
  private applied(name: string, type: ts.Type, place: Place): Shape {
    const { target } = type as ts.TypeReference;
    const count = target?.typeParameters?.length;
    const given = count ? this.checker.getTypeArguments(type as ts.TypeReference).slice(0, count) : [];
    const shapes = (type.aliasSymbol && this.names.has(type.aliasSymbol) ? (type.aliasTypeArguments ?? []) : given).map(
      (one) => this.of([one], place),
    );
    const text = shapes.length > 0 ? `${name}<${shapes.map((shape) => shape.type).join(', ')}>` : name;
    return { type: text, children: shapes.flatMap(({ children }) => children) };
  }

  private object(types: readonly ts.Type[], place: Place): Shape {
    const children = this.members(types, place);
    const values = types.flatMap((type) => this.checker.getIndexInfosOfType(type).map((info) => info.type));
    if (values.length === 0) return { type: 'object', children };
    const value = this.of(values, place);
    if (children.length === 0) return { ...value, type: `Record<${value.type}>` };
    return { type: 'object', children: [...children, { name: '[key]', optional: true, ...value }] };
  }

  /** A member that only some of the types have is optional. */
  private members(types: readonly ts.Type[], place: Place): readonly Entry[] {
    const found = new Map<string, ts.Symbol[]>();
    for (const member of types.flatMap((type) => this.checker.getPropertiesOfType(type))) {
      const inherited = this.isForeign(member) && ts.isClassLike(member.declarations![0]!.parent);
      if (inherited || member.flags & ts.SymbolFlags.Prototype || isPrivate(member.declarations?.[0])) continue;
      // The compiler numbers the names of symbols, as in `__@iterator@12`.
      const name = member.name.replace(/^__@(\w+)@\d+$/, '[$1]');
      found.set(name, [...(found.get(name) ?? []), member]);
    }
    const entries = [...found].map(([name, members]) => {
      const optional = members.length < types.length || members.some(({ flags }) => flags & ts.SymbolFlags.Optional);
      const alternatives = members.map((member) => this.checker.getTypeOfSymbol(member));
      return { name, optional, ...this.of(optional ? defined(alternatives) : alternatives, place) };
    });
    return entries.sort(byName);
  }

  private signature(signature: ts.Signature, { within }: Place): Shape {
    const children: Entry[] = [];
    const describe = (name: string, types: readonly ts.Type[]) => {
      const shape = this.of(types, { within });
      if (shape.children.length > 0) children.push({ name, children: shape.children });
      return shape.type;
    };
    const parameters = signature.parameters.map((parameter, index) => {
      const declaration = parameter.valueDeclaration as ts.ParameterDeclaration | undefined;
      const optional = declaration !== undefined && this.checker.isOptionalParameter(declaration);
      const types = [this.checker.getTypeOfSymbol(parameter)];
      const name = parameter.name.startsWith('__') ? 'props' : parameter.name;
      const type = describe(`parameter ${index + 1}`, optional ? defined(types) : types);
      return `${declaration?.dotDotDotToken ? '...' : ''}${name}${optional ? '?' : ''}: ${type}`;
    });
    return { type: `(${parameters.join(', ')}) => ${describe('result', [signature.getReturnType()])}`, children };
  }

  /** Names of all public classes that a class extends, directly or not. */
  private bases(type: ts.Type): readonly string[] {
    const target = (type as ts.TypeReference).target ?? type;
    return (target.getBaseTypes() ?? []).flatMap((base) => [this.nameOf(base) ?? [], this.bases(base)].flat());
  }
}

function leaf(type: string): Shape {
  return { type, children: [] };
}

function defined(types: readonly ts.Type[]): readonly ts.Type[] {
  const all = types.flatMap((type) => (type.isUnion() ? type.types : [type]));
  return all.filter(({ flags }) => !(flags & ts.TypeFlags.Undefined));
}

/** Whether a type is like `string & {}`. */
function isBranded(type: ts.Type): boolean {
  return (
    type.isIntersection() && type.types.some(({ flags }) => flags & (ts.TypeFlags.StringLike | ts.TypeFlags.NumberLike))
  );
}

function isPrivate(declaration: ts.Declaration | undefined): boolean {
  if (!declaration) return false;
  const name = ts.getNameOfDeclaration(declaration);
  return Boolean(
    ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.Private || (name && ts.isPrivateIdentifier(name)),
  );
}

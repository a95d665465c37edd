import { join, relative } from 'node:path';
import ts from 'typescript';

export const root = join(__dirname, '../..');

/** The library as the type checker sees it. */
export interface Source {
  readonly program: ts.Program;
  readonly checker: ts.TypeChecker;
  /** @param path From the root of the repository. */
  file(path: string): ts.SourceFile;
  /** Returns what a file exports, with each re-export resolved. */
  exportsOf(path: string): readonly ts.Symbol[];
}

export const pathOf = (node: ts.Node): string => relative(root, node.getSourceFile().fileName);

/**
 * Loads files without the types of providers and clients, which take most of the time and appear in no field.
 *
 * @param texts Files that are not on the disk, by their paths.
 */
export function loadSource(paths: readonly string[], texts: Readonly<Record<string, string>> = {}): Source {
  const options: ts.CompilerOptions = {
    strict: true,
    exactOptionalPropertyTypes: true,
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.Preserve,
    lib: ['lib.es2023.d.ts'],
    types: [],
  };
  const host = ts.createCompilerHost(options, true);
  host.readFile = (path) => texts[relative(root, path)] ?? ts.sys.readFile(path);
  host.resolveModuleNameLiterals = (names, from) =>
    names.map(({ text }) =>
      /^(\.|zod|constructs$)/.test(text)
        ? ts.resolveModuleName(text, from, options, host)
        : { resolvedModule: undefined },
    );
  const program = ts.createProgram({ rootNames: paths.map((path) => join(root, path)), options, host });
  const checker = program.getTypeChecker();
  const file = (path: string) => program.getSourceFile(join(root, path))!;
  const resolved = (symbol: ts.Symbol) =>
    symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
  const exportsOf = (path: string) =>
    checker.getExportsOfModule(checker.getSymbolAtLocation(file(path))!).map(resolved);
  return { program, checker, file, exportsOf };
}

export interface Docstring {
  readonly text: string;
  /** Returns the text after a tag such as `default`. */
  tag(name: string): string | undefined;
  /** Returns the text after each tag of a name, such as `param`. */
  tags(name: string): readonly string[];
}

/** Returns the prop that a field of a schema is for, if the schema says `satisfies PropSchemas<…>`. The prop has the docstring. */
function propOf(checker: ts.TypeChecker, { declarations: [declaration] = [], name }: ts.Symbol): ts.Symbol | undefined {
  const around = declaration && ts.isObjectLiteralElementLike(declaration) ? declaration.parent.parent : undefined;
  return around && ts.isSatisfiesExpression(around)
    ? checker.getTypeFromTypeNode(around.type).getProperty(name)
    : undefined;
}

export function docstringOf({ checker }: Source, given: ts.Symbol): Docstring {
  const symbol = propOf(checker, given) ?? given;
  const plain = (parts?: ts.SymbolDisplayPart[]) =>
    ts.displayPartsToString(parts).replace(/\{@link ([^}]+?) ?\}/g, '`$1`');
  const all = symbol.getJsDocTags(checker);
  const tags = (name: string) => all.filter((one) => one.name === name).map(({ text }) => plain(text).trim());
  return { text: plain(symbol.getDocumentationComment(checker)), tag: (name) => tags(name)[0], tags };
}

/** Returns what a docstring says about parameters and errors, as sentences. */
export function notesOf({ tags }: Docstring): readonly string[] {
  return [
    ...tags('param').map((text) => text.replace(/^(\w+)\s+/, '`$1`: ')),
    ...tags('throws').map((text) => `Throws ${text.replace(/^UserError/, 'a `UserError`').replace(/\.?$/, '.')}`),
  ];
}

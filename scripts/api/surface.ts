import { join } from 'node:path';
import type { Command } from 'commander';
import ts from 'typescript';
import { publicConstructFiles } from '../public-constructs';
import { commandEntries } from './commands';
import { byName, type Entry } from './entry';
import { Shapes } from './shapes';

/** Files that print JSON, of the commands that need a server. Tests run the other commands, and compare what they print. */
const jsonPrinters: Readonly<Record<string, string>> = {
  bootstrap: 'cli/deploy/bootstrap.ts',
  'ci summary': 'cli/deploy/ci-reports.ts',
  'doctor, preflight and verify': 'cli/operate/check-report.ts',
  init: 'cli/deploy/init.ts',
  plan: 'cli/review/plan.ts',
  'seed, rotate and rotation': 'cli/operate/secret-outcomes.ts',
  snapshot: 'cli/operate/snapshot.ts',
};

/** Files of each import path. */
type Imports = Readonly<Record<string, readonly string[]>>;

/** Everything public of a checkout: imports with their types, commands, and the fields of their JSON. */
export class Surface {
  private readonly program: ts.Program;
  private readonly imports: Imports;

  constructor(private readonly root: string) {
    const constructs = publicConstructFiles(root).map((file) => [`strongroom/${file.slice(0, -3)}`, [file]]);
    this.imports = {
      strongroom: ['index.ts'],
      'strongroom/testing': ['testing.ts'],
      ...Object.fromEntries(constructs),
    };
    const { config } = ts.readConfigFile(join(root, 'tsconfig.json'), ts.sys.readFile);
    const { options } = ts.convertCompilerOptionsFromJson(config.compilerOptions, root);
    const files = [...Object.values(this.imports).flat(), ...Object.values(jsonPrinters)];
    const host = { ...ts.createCompilerHost(options), jsDocParsingMode: ts.JSDocParsingMode.ParseNone };
    this.program = ts.createProgram(
      files.map((file) => join(root, file)),
      options,
      host,
    );
  }

  entries(commandLine: Command, isNamed?: (name: string) => boolean): readonly Entry[] {
    return [...this.importEntries(isNamed), ...commandEntries(commandLine), ...this.jsonEntries()];
  }

  /** @param isNamed Whether other types refer to an exported type by its name, instead of writing it out. @default - all do */
  importEntries(isNamed: (name: string) => boolean = () => true): readonly Entry[] {
    const paths = Object.entries(this.imports).map(([name, files]) => ({
      name,
      exports: files.flatMap((file) => this.exportsOf(file)).sort(byName),
    }));
    const isConstruct = (path: string) => path.startsWith('strongroom/constructs/');
    const inConstructs = new Set(
      paths.flatMap(({ name, exports }) => (isConstruct(name) ? exports.map(({ symbol }) => symbol) : [])),
    );
    const named = paths
      .flatMap(({ exports }) => exports)
      .filter(({ name, symbol }) => symbol.flags & ts.SymbolFlags.Type && isNamed(name));
    const shapes = new Shapes(this.program, new Map(named.map(({ name, symbol }) => [symbol, name])));
    return paths.sort(byName).map(({ name: path, exports }) => ({
      name: `import ${path}`,
      children: exports.flatMap(({ name, symbol }) => {
        const entries = shapes.exported(name, symbol);
        // Its members are listed below its path in constructs/.
        if (!isConstruct(path) && inConstructs.has(symbol)) return entries.map(({ name }) => ({ name, children: [] }));
        // Kinds are generated from other projects' definitions. The first level of their fields is listed.
        return path.includes('/kinds/') ? cut(entries, 2) : entries;
      }),
    }));
  }

  private exportsOf(file: string): readonly { readonly name: string; readonly symbol: ts.Symbol }[] {
    const checker = this.program.getTypeChecker();
    const module = checker.getSymbolAtLocation(this.source(file));
    return (module ? checker.getExportsOfModule(module) : []).map((symbol) => ({
      name: symbol.name,
      symbol: symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol,
    }));
  }

  /** Finds `console.log(… JSON.stringify(report) …)`, and describes the type of the report. */
  private jsonEntries(): readonly Entry[] {
    const shapes = new Shapes(this.program, new Map());
    const checker = this.program.getTypeChecker();
    return Object.entries(jsonPrinters).map(([commands, file]) => {
      const source = this.source(file);
      const callsOf = (name: string, node: ts.Node): readonly ts.CallExpression[] =>
        ts.isCallExpression(node) && node.expression.getText(source) === name
          ? [node]
          : node.getChildren(source).flatMap((child) => callsOf(name, child));
      const printed = callsOf('console.log', source).flatMap((call) => callsOf('JSON.stringify', call));
      if (printed.length === 0) throw new Error(`${file} prints no JSON. Name the file that does in ${__filename}.`);
      const types = printed.map((call) => checker.getTypeAtLocation(call.arguments[0]!));
      return { name: `JSON of ${commands}`, ...shapes.of(types, { within: [], widen: true }) };
    });
  }

  private source(file: string): ts.SourceFile {
    const source = this.program.getSourceFile(join(this.root, file));
    if (!source) throw new Error(`${file} does not exist. Change its name in ${__filename}.`);
    return source;
  }
}

function cut(entries: readonly Entry[], depth: number): readonly Entry[] {
  return entries.map((entry) => ({ ...entry, children: depth > 0 ? cut(entry.children, depth - 1) : [] }));
}

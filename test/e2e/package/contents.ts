import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import ts from 'typescript';

/** Checks that the installed package has, or depends on, everything that its code and its types import. */
export function checkImports(installed: string): string {
  const { dependencies, peerDependencies } = JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8'));
  const declared = Object.keys({ ...dependencies, ...peerDependencies });
  const files = readdirSync(join(installed, 'dist'), { recursive: true, encoding: 'utf8' })
    // No public type refers to those of the commands.
    .filter((file) => /^(?!bundles).*\.js$|^(?!cli|toolkit|region).*\.d\.ts$/.test(file))
    .map((file) => join(installed, 'dist', file));
  const missing = files.flatMap((file) => {
    const exists = (name: string) =>
      name.startsWith('.')
        ? ['', '.js'].some((ending) => existsSync(join(dirname(file), name + ending)))
        : isBuiltin(name) || declared.some((one) => `${name}/`.startsWith(`${one}/`));
    return importsOf(file)
      .filter((name) => !exists(name) && name !== onlyInClone)
      .map((name) => `${file}: ${name}`);
  });
  assert.deepEqual(missing, []);
  assert.ok(existsSync(join(installed, 'dist/index.js.map')), 'The package has no source maps.');
  return `${files.length} files`;
}

function importsOf(file: string): readonly string[] {
  // TypeScript would take a method of that name for an import.
  const text = readFileSync(file, 'utf8').replaceAll('.require(', '(');
  return ts.preProcessFile(text, true, true).importedFiles.map(({ fileName }) => fileName);
}

/** The package has the bundles that this module builds. */
const onlyInClone = 'esbuild';

/** Checks that a program compiles where `exports` decides about imports, and returns what editors show for a name in it. */
export function documentationIn(folder: string, program: string): (name: string) => string {
  const file = join(folder, program);
  const service = ts.createLanguageService({
    getCompilationSettings: () => ({
      ...{ strict: true, module: ts.ModuleKind.Node20, target: ts.ScriptTarget.ES2022 },
      ...{ skipLibCheck: true, types: ['node'] },
    }),
    getScriptFileNames: () => [file],
    getScriptVersion: () => '1',
    getScriptSnapshot: (name) => {
      const text = ts.sys.readFile(name);
      return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
    },
    getCurrentDirectory: () => folder,
    getDefaultLibFileName: ts.getDefaultLibFilePath,
    fileExists: ts.sys.fileExists,
    readFile: ts.sys.readFile,
  });
  const errors = service.getSemanticDiagnostics(file);
  assert.deepEqual(
    errors.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n')),
    [],
  );
  const text = readFileSync(file, 'utf8');
  return (name) => ts.displayPartsToString(service.getQuickInfoAtPosition(file, text.lastIndexOf(name))?.documentation);
}

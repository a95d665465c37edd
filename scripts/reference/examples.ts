import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { block } from './markdown';
import { filesIn, findNode, root } from './source';

const files = ['examples', 'tenants', 'stacks', 'constructs']
  .flatMap(filesIn)
  .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }));

/** Returns the first use of a class or function in examples/, or else a link to another file that uses it. */
export function useOf(name: string, definedIn: string): readonly string[] {
  const use = new RegExp(`(new ${name}(<.*>)?\\(|[ (]${name}(\\.\\w+)?\\(|: ${name} \\})`);
  const uses = ({ text }: { text: string }) => use.test(text) && new RegExp(`import [^;]*\\b${name}\\b`).test(text);
  const file = files.find((one) => one.path !== definedIn && uses(one));
  if (!file) return [];
  const link = `[${file.path}](../../${file.path})`;
  if (!file.path.startsWith('examples/')) return [`Used in ${link}.`];
  const parsed = ts.createSourceFile(file.path, file.text, ts.ScriptTarget.ES2022, true);
  const statement = findNode(
    parsed,
    (node) => (ts.isVariableStatement(node) || ts.isExpressionStatement(node)) && use.test(node.getText()),
  );
  if (!statement) return [`Used in ${link}.`];
  const { character } = parsed.getLineAndCharacterOfPosition(statement.getStart());
  return [`From ${link}:`, block('ts', statement.getText().replaceAll(`\n${' '.repeat(character)}`, '\n'))];
}

/** Whether one of Strongroom's stacks creates a construct. The others are parts of those. */
export const isInStacks = (name: string): boolean =>
  files.some(({ path, text }) => path.startsWith('stacks/') && text.includes(`new ${name}(`));

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { EnvironmentInput } from '../../../config/environment';
import { UserError } from '../../../constructs/user-error';
import { constantNamed, usesName, withImport, withItem } from '../source-edits';
import { camelCase, environmentSource, isFreeIdentifier } from '../source-text';

const indexFile = 'environments/index.ts';

/** @throws UserError if the file or the constant of an environment cannot have this name. */
export function refuseName(name: string, root: string): void {
  const constant = camelCase(name);
  if (usesName(indexIn(root), constant) || !isFreeIdentifier(constant)) {
    throw new UserError(`name: '${name}' has another meaning in ${indexFile} or in TypeScript. Use another name.`);
  }
  const taken = [`environments/${name}`, `environments/${name}.ts`].find((path) => existsSync(join(root, path)));
  if (taken) throw new UserError(`name: '${name}' is not free, because ${taken} exists. Use another name.`);
}

/**
 * Writes the file of an environment and adds it to the list, or changes nothing.
 *
 * @returns The paths of both files, relative to `root`.
 */
export function writeEnvironment(input: EnvironmentInput, root: string): readonly string[] {
  const { name } = input;
  const index = withItem(withImport(indexIn(root), camelCase(name), name), constantNamed('all'), camelCase(name));
  if (index === undefined) {
    throw new UserError(
      `${indexFile}: there is no list 'const all = [...]'. Restore it, so that ${name} can be added.`,
    );
  }
  const file = `environments/${name}.ts`;
  try {
    writeFileSync(join(root, file), environmentSource(input), { flag: 'wx' });
    writeFileSync(join(root, indexFile), index);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'EEXIST') rmSync(join(root, file), { force: true });
    throw new UserError(`Cannot write the environment (${code}). Nothing was changed.`);
  }
  return [file, indexFile];
}

function indexIn(root: string): string {
  if (existsSync(join(root, indexFile))) return readFileSync(join(root, indexFile), 'utf8');
  throw new UserError(
    `There is no ${indexFile}, to which a new environment is added. Create it with a list 'const all = [...]', and give that to defineConfig.`,
  );
}

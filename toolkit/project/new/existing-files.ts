// What `new` does with the files that a folder has already. None of them loses a line.
import { lstatSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { configFile } from '../../../config/library';
import { UserError } from '../../../constructs/user-error';
import { type Manifest, parseManifest } from '../update/manifest';

/** A link counts even if its target is missing, because writing would follow it. */
export function exists(root: string, path: string): boolean {
  try {
    return Boolean(lstatSync(join(root, path)));
  } catch {
    return false;
  }
}

export function textIn(root: string, path: string): string | undefined {
  return exists(root, path) ? readFileSync(join(root, path), 'utf8') : undefined;
}

/**
 * Returns the package.json of the folder, if it has one.
 *
 * @throws UserError if the folder cannot become a project.
 */
export function manifestOfFolder(root: string): Manifest | undefined {
  if (exists(root, '') && !statSync(root).isDirectory())
    throw new UserError(`'${relative('.', root)}' is a file. Name a folder.`);
  if (exists(root, configFile)) {
    throw new UserError(
      `${root} is a project already, so nothing was changed. Add to it with env new or tenant new, or name another folder: npx strongroom new ../acme-platform`,
    );
  }
  const text = textIn(root, 'package.json');
  const manifest = text === undefined ? undefined : parseManifest(text);
  if (manifest?.type === 'module')
    throw new UserError(`package.json: "type" is "module", but a project is CommonJS. Remove it, or ${useAnother}`);
  return manifest;
}

const useAnother = 'use a folder of its own: npx strongroom new vault';

/** @throws UserError if the folder has a file that the new configuration would import. */
export function refuseTaken(root: string, files: ReadonlyMap<string, string>): void {
  const taken = [...files.keys()].filter((path) => /^(environments|tenants)\//.test(path) && exists(root, path));
  if (taken.length > 0)
    throw new UserError(`The folder has ${taken.join(', ')} already. Move what is in the way, or ${useAnother}`);
}

/** What the owner of a file must do, because it stays. */
const consequences: Readonly<Record<string, string>> = {
  'main.ts':
    "cdktf and plan --base run it, so they miss your environments. End it with:\n    import { synth } from 'strongroom';\n    import config from './strongroom.config';\n    synth(config);\n  Remove its own App. Its stacks can move to `extend` in strongroom.config.ts.",
  'cdktf.json': 'Its "app" must run main.ts.',
  'tsconfig.json': 'It must include strongroom.config.ts, and have skipLibCheck.',
};

/** Returns the files to write, and a note for each file of the user that stays in place of one. */
export function besideExisting(root: string, manifest: Manifest | undefined, wanted: ReadonlyMap<string, string>) {
  const files = new Map<string, string>();
  const notes: string[] = [];
  const names = exists(root, '') ? readdirSync(root) : [];
  const jestConfig = manifest?.['jest'] ? 'package.json' : names.find((name) => name.startsWith('jest.config.'));
  for (const [path, text] of wanted) {
    const own = textIn(root, path);
    if (path === 'jest.config.js' && jestConfig)
      notes.push(`Kept Jest's settings in ${jestConfig}. They must use ts-jest.`);
    else if (own === undefined) files.set(path, text);
    else if (path === '.gitignore') {
      const missing = text.split('\n').filter((line) => line !== '' && !own.split(/\r?\n/).includes(line));
      if (missing.length === 0) continue;
      files.set(path, `${own}${/(^|\n)$/.test(own) ? '' : '\n'}${missing.join('\n')}\n`);
      notes.push('Added the missing lines to .gitignore.');
    } else if (own !== text) notes.push(`Kept ${path}. ${consequences[path] ?? ''}`.trim());
  }
  return { files, notes };
}

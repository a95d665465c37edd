import { configFile } from '../../config/library';
import { UserError } from '../../constructs/user-error';
import { findProjectRoot } from '../../synth/load-project';
import { type UpdateOptions, update } from '../../toolkit/project/update/update';
import { caller } from '../caller';

/** Imports nothing after the update, because npm has replaced the running package by then. */
export async function updateCommand(source: string, options: Pick<UpdateOptions, 'keep'>): Promise<void> {
  const root = findProjectRoot();
  if (root === undefined)
    throw new UserError(`There is no ${configFile} in this folder or above it. Change to the project to update.`);
  const { tarball, isSame, isChecked, packages } = await update(caller(), { ...options, root, source });
  console.log(isSame ? `\nThe project has ${tarball} already.` : `\nThe project now depends on ${tarball}.`);
  for (const { name, before, now } of packages) console.log(`  ${name} ${before ?? 'is new'} -> ${now}`);
  if (!isChecked) throw new UserError('Its check failed. Correct the project, then run npx strongroom check --write.');
  if (!isSame) console.log('To see what it changes, run npx strongroom plan --base main. Then commit all files.');
}

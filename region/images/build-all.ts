import { mkdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { UserError } from '../../constructs/user-error';
import type { Io } from '../../toolkit/io';
import { runSteps } from '../../toolkit/steps';
import { counted, table } from '../../toolkit/text';
import { cacheFolder } from '../../toolkit/toolchain/cache';
import { downloads } from '../programs';
import { type BuiltImage, buildImage } from './build';
import { csiImages } from './csi-images';
import { type Recipe, recipes as regionRecipes, testRecipes } from './images';

/** Builds the images that every region needs. @param all Also those of the parts that an environment can leave out. */
export function images(io: Io, folder: string | undefined, { all }: { readonly all?: boolean }): Promise<void> {
  return buildImages(
    io,
    Object.values({ ...regionRecipes, ...(all && { ...testRecipes, ...csiImages }) }),
    folder ?? downloads.images,
  );
}

/** Builds container images into a folder. @throws UserError if one of them cannot be built. */
export async function buildImages(
  io: Io,
  recipes: readonly Recipe[],
  given: string = join(cacheFolder, 'images'),
): Promise<void> {
  const folder = resolve(given);
  mkdirSync(folder, { recursive: true });
  const built: BuiltImage[] = [];
  const { failed } = await runSteps(
    io,
    recipes.map((recipe) => ({
      title: recipe.name,
      run: async (say) => {
        const image = await buildImage(recipe, folder, say);
        built.push(image);
        return image.contents;
      },
    })),
  );
  const rows = built.map(({ name, contents, builtFrom, file }) => [
    name,
    contents,
    builtFrom,
    Math.round(statSync(file).size / 2 ** 20),
  ]);
  io.print(
    `\n${table(['image', 'contents', 'built from', 'MiB'], rows)}\n\nImport them: ctr -n k8s.io images import ${folder}/<file>`,
  );
  if (failed.length) throw new UserError(`${counted(failed.length, 'image')} could not be built. See above.`);
}

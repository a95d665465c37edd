import { mkdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Steps } from '../../cli/progress';
import { UserError } from '../../constructs/user-error';
import { counted, table } from '../../toolkit/text';
import { cacheFolder } from '../../toolkit/toolchain/cache';
import { downloads } from '../programs';
import { type BuiltImage, buildImage } from './build';
import { csiImages } from './csi-images';
import { type Recipe, recipes as regionRecipes, testRecipes } from './images';

/** Builds the images that every region needs. @param all Also those of the parts that an environment can leave out. */
export function images(folder: string | undefined, { all }: { readonly all?: boolean }): Promise<void> {
  return buildImages(
    Object.values({ ...regionRecipes, ...(all && { ...testRecipes, ...csiImages }) }),
    folder ?? downloads.images,
  );
}

/** Builds container images into a folder. @throws UserError if one of them cannot be built. */
export async function buildImages(
  recipes: readonly Recipe[],
  given: string = join(cacheFolder, 'images'),
): Promise<void> {
  const folder = resolve(given);
  mkdirSync(folder, { recursive: true });
  const built: BuiltImage[] = [];
  const steps = new Steps();
  await steps.run(
    recipes.map((recipe) =>
      steps.step(recipe.name, async (say) => {
        const image = await buildImage(recipe, folder, say);
        built.push(image);
        return image.contents;
      }),
    ),
  );
  const rows = built.map(({ name, contents, builtFrom, file }) => [
    name,
    contents,
    builtFrom,
    Math.round(statSync(file).size / 2 ** 20),
  ]);
  console.log(
    `\n${table(['image', 'contents', 'built from', 'MiB'], rows)}\n\nImport them: ctr -n k8s.io images import ${folder}/<file>`,
  );
  if (steps.failures.length)
    throw new UserError(`${counted(steps.failures.length, 'image')} could not be built. See above.`);
}

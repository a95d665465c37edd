import { mkdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { counted, table } from '../../cli/output';
import { cacheFolder } from '../../local/cache';
import { Steps } from '../../local/progress';
import { runProgram } from '../../synth/run-program';
import { csiImages } from '../../test/e2e/delivery/csi-images';
import { standIn } from '../../test/e2e/delivery/stand-in-image';
import { type BuiltImage, buildImage } from './build';
import { recipes, testRecipes } from './images';

runProgram(async () => {
  const folder = resolve(process.argv[2] ?? join(cacheFolder, 'images'));
  mkdirSync(folder, { recursive: true });
  const built: BuiltImage[] = [];
  const steps = new Steps();
  await steps.run(
    Object.values({ ...recipes, ...testRecipes, ...csiImages, standIn }).map((recipe) =>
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
    throw new Error(`${counted(steps.failures.length, 'image')} could not be built. See above.`);
});

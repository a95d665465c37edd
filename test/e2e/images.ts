// Builds the images of a region, and those that only the end-to-end run needs.
import { terminal } from '../../cli/terminal/terminal';
import { buildImages } from '../../region/images/build-all';
import { csiImages } from '../../region/images/csi-images';
import { recipes, testRecipes } from '../../region/images/images';
import { runProgram } from '../../synth/run-program';
import { standIn } from './delivery/stand-in-image';

runProgram(() =>
  buildImages(terminal, Object.values({ ...recipes, ...testRecipes, ...csiImages, standIn }), process.argv[2]),
);

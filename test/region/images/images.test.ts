import { recipes } from '../../../region/images/images';
import { synthesizeOne } from '../../../synth/synthesize';
import { imagesOf } from '../../../toolkit/review/list';

test('a region has the image of every pod. Only orders of ACME certificates start pods of cert-manager-acmesolver', () => {
  const built: readonly string[] = Object.values(recipes).map(({ name }) => name);
  const missing = imagesOf(synthesizeOne('local').stacks).filter((image) => !built.includes(image));
  expect(missing).toEqual([expect.stringContaining('cert-manager-acmesolver:')]);
});

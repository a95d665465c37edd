import { load } from 'js-yaml';
import type { Block } from '../../template';

/** The values of a Helm release, with what Terraform would interpolate left as it is. */
// biome-ignore lint/suspicious/noExplicitAny: each chart has values of its own shape.
export function releaseValues(release: Block): any {
  const [text] = release['values'] as readonly string[];
  return load(text!.replaceAll('$${', '${').replaceAll('%%{', '%{'));
}

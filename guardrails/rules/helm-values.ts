import { loadAll } from 'js-yaml';
import type { SynthesizedElement } from '../../synth/synthesized-stack';
import { blocks, type Leaf, leaves, texts } from '../../synth/terraform-json';

/**
 * Every value that a `helm_release` sets through `values` or `set`. An expression `${…}` inside a value stays as it is.
 *
 * @returns undefined if all of `values` is an expression, which only Terraform can evaluate, or if it is not YAML.
 */
export function helmValues(release: SynthesizedElement): readonly Leaf[] | undefined {
  // Several rules need the values, and parsing YAML is slow.
  if (!parsed.has(release)) parsed.set(release, parse(release));
  return parsed.get(release);
}

/** Every value in the configuration of an element, including the values of a Helm release. */
export function settings(element: SynthesizedElement): readonly Leaf[] {
  const own = leaves(element.config);
  return element.type === 'helm_release' ? [...own, ...(helmValues(element) ?? [])] : own;
}

const parsed = new WeakMap<SynthesizedElement, readonly Leaf[] | undefined>();

function parse({ config }: SynthesizedElement): readonly Leaf[] | undefined {
  const values = texts(config['values']);
  if (values.some((text) => text.startsWith('${'))) return undefined;
  const set = blocks(config['set']).map(({ name, value }) => {
    const path = String(name);
    return { path, name: path.slice(path.lastIndexOf('.') + 1), value };
  });
  try {
    return [...values.flatMap((text) => loadAll(text)).flatMap(leaves), ...set];
  } catch {
    return undefined;
  }
}

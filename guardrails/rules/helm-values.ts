import { loadAll } from 'js-yaml';
import type { SynthesizedElement } from '../../synth/synthesized-stack';
import { blocks, type Leaf, leaves, texts } from '../../synth/terraform-json';

/**
 * Every value that a `helm_release` sets through `values` or `set`. An expression `${…}` inside a value stays as it is.
 *
 * @returns undefined if all of `values` is an expression, which only Terraform can evaluate, or if it is not YAML.
 */
export function helmValues({ config }: SynthesizedElement): readonly Leaf[] | undefined {
  const values = texts(config['values']);
  if (values.some((text) => text.startsWith('${'))) return undefined;
  const set = blocks(config['set']).map(({ name, value }) => {
    const path = String(name);
    return { path, name: path.slice(path.lastIndexOf('.') + 1), value };
  });
  try {
    return [...values.flatMap(parse), ...set];
  } catch {
    return undefined;
  }
}

/** Every value in the configuration of an element, including the values of a Helm release. */
export function settings(element: SynthesizedElement): readonly Leaf[] {
  const own = leaves(element.config);
  return element.type === 'helm_release' ? [...own, ...(helmValues(element) ?? [])] : own;
}

/** Parsing YAML is slow. Several rules need the same text, and environments share half of their texts. */
const parsed = new Map<string, readonly Leaf[]>();

function parse(text: string): readonly Leaf[] {
  if (!parsed.has(text)) parsed.set(text, loadAll(text).flatMap(leaves));
  return parsed.get(text)!;
}

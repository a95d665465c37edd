import { readValues } from '../../../constructs/platform/values-text';
import type { SynthesizedElement } from '../../../synth/synthesized-stack';
import { blocks, type Leaf, leaves, texts } from '../../../synth/terraform-json';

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

/** Several rules read the settings of each element. */
const collected = new WeakMap<SynthesizedElement, readonly Leaf[]>();

/** Every value in the configuration of an element, including the values of a Helm release. */
export function settings(element: SynthesizedElement): readonly Leaf[] {
  if (!collected.has(element)) {
    const values = element.type === 'helm_release' ? helmValues(element) : undefined;
    collected.set(element, leaves(element.config).concat(values ?? []));
  }
  return collected.get(element)!;
}

/** Several rules need the same text, and environments share half of their texts. */
const parsed = new Map<string, readonly Leaf[]>();

function parse(text: string): readonly Leaf[] {
  if (!parsed.has(text)) parsed.set(text, readValues(text).flatMap(leaves));
  return parsed.get(text)!;
}

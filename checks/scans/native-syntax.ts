import type { SynthesizedElement, SynthesizedStack } from '../../synth/synthesized-stack';
import { type Block, blocks } from '../../synth/terraform-json';

/**
 * The AWS part of a stack in Terraform's native syntax, for scanners only: maps become blocks.
 *
 * In JSON, Trivy 0.70 reads neither nested blocks such as `metadata_options` nor the provider of a resource, and reports their defaults.
 */
export function nativeSyntax(stack: SynthesizedStack): string {
  const blocksOf = (kind: string, elements: readonly SynthesizedElement[]) =>
    elements
      .filter(({ type }) => type.startsWith('aws_'))
      .map(({ type, address, config, written = config }) =>
        block(`${kind} "${type}" "${address.split('.').at(-1)}"`, written),
      );
  return [...blocksOf('resource', stack.allResources()), ...blocksOf('data', stack.allData())].join('');
}

function block(head: string, config: Block): string {
  const lines = Object.entries(config).flatMap(([key, value]) => {
    const name = key.replace(/\W/g, '_');
    if (blocks(value).length > 0) return blocks(value).map((inner) => block(name, inner));
    return `${name} = ${name === 'provider' ? value : expression(value)}\n`;
  });
  return `${head} {\n${lines.join('')}}\n`;
}

function expression(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(expression).join(', ')}]`;
  // Quotes inside `${…}` are not escaped.
  return JSON.stringify(value).replace(/(?<!\$)\$\{[^}]*\}/g, (inner) => JSON.parse(`"${inner}"`));
}

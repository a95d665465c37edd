import { keyOfTag, requiredTags } from '../../../config/schema/tags';
import { blocks, isBlock, isLiteral } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const providerTags: Guardrail = {
  id: 'SR-TF-03',
  title: `The AWS provider adds the tags ${requiredTags.join(', ')} to all resources`,
  why: 'Without an owner, nobody pays for a resource, repairs it or deletes it.',
  check: (stack) =>
    stack.providers
      .filter(({ type }) => type === 'aws')
      .filter(({ config }) => {
        const tags =
          blocks(config['default_tags'])
            .map((block) => block['tags'])
            .find(isBlock) ?? {};
        return (
          !requiredTags.every((key) => isLiteral(tags[keyOfTag(tags, key)])) ||
          tags['environment'] !== stack.environment.name
        );
      })
      .map((at) => ({
        at,
        fix: `Add ${requiredTags.join(', ')} to defaultTags. The value of environment is '${stack.environment.name}'.`,
      })),
};

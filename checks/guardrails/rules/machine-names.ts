import type { SynthesizedElement } from '../../../synth/synthesized-stack';
import { blocks, isBlock } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const machineNames: Guardrail = {
  id: 'SR-EC2-04',
  title: 'Launch templates and their instances have a tag Name that begins with the name of the environment',
  why: "CI's permissions boundary recognizes its own machines by this tag. CI could not update a launch template without it, and pods could not attach volumes.",
  check: (stack) =>
    stack
      .resources('aws_launch_template')
      .filter(
        (template) => !namesOf(template).every((name) => name.startsWith(`strongroom-${stack.environment.name}-`)),
      )
      .map((at) => ({ at, fix: 'Set the tag Name, for the template and for its instances.' })),
};

function namesOf({ config }: SynthesizedElement): readonly string[] {
  const instance = blocks(config['tag_specifications']).find((one) => one['resource_type'] === 'instance');
  return [config['tags'], instance?.['tags']].map((tags) => String(isBlock(tags) ? tags['Name'] : ''));
}

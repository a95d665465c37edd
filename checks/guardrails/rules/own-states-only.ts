import { blocks } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const ownStatesOnly: Guardrail = {
  id: 'SR-TF-06',
  title: 'No stack reads the state of another environment',
  why: 'Recovery must work without the lost region, and dev must not have access to prod.',
  check: (stack) =>
    stack
      .data('terraform_remote_state')
      .filter(({ config }) => {
        const [state] = blocks(config['config']);
        return !String(state?.['key'] ?? state?.['path']).includes(`/${stack.environment.name}-`);
      })
      .map((at) => ({
        at,
        fix: 'Look up the resource by its name, with a data source of the AWS provider.',
      })),
};

import type { Guardrail } from '../guardrail';

export const noModules: Guardrail = {
  id: 'SR-TF-08',
  title: 'Stacks use no modules and no provisioners',
  why: 'Guardrails cannot check the resources of a module, and a provisioner can run any program with the credentials of the pipeline.',
  check: (stack) => [
    ...stack.modules.map((at) => ({ at, fix: 'Write a construct that creates the resources.' })),
    ...stack
      .allResources()
      .filter(({ config }) => config['provisioner'] !== undefined)
      .map((at) => ({ at, fix: 'Remove the provisioner. Add a command to `strongroom` instead.' })),
  ],
};

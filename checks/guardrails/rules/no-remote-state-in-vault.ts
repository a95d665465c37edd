import type { Guardrail } from '../guardrail';

export const noRemoteStateInVault: Guardrail = {
  id: 'SR-TF-05',
  title: 'Stacks that configure Vault do not read the state of other stacks',
  why: 'Tenants can then be planned and applied without access to any other state.',
  check: (stack) => {
    const insideVault = stack.part === 'vault' || stack.part.startsWith('tenant-');
    const read = insideVault ? stack.data('terraform_remote_state') : [];
    return read.map((at) => ({
      at,
      fix: 'Use the name of the object, or a data source of the Vault provider.',
    }));
  },
};

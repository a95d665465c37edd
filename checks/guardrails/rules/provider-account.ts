import { texts } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const providerAccount: Guardrail = {
  id: 'SR-TF-02',
  title: 'The AWS provider accepts only the account of the environment',
  why: 'Otherwise, a wrong AWS profile can apply dev to prod.',
  check: (stack) =>
    stack.providers
      .filter(({ type }) => type === 'aws')
      .filter(({ config }) => texts(config['allowed_account_ids']).join() !== stack.environment.account)
      .map((at) => ({ at, fix: `Set allowedAccountIds to ['${stack.environment.account}'].` })),
};

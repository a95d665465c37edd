import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { texts } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const loginAudiences: Guardrail = {
  id: 'SR-VAULT-08',
  title: 'Logins with tokens of CI jobs or with IAM roles are valid for the Vault of one environment only',
  why: 'A client sends its proof of identity to Vault. Otherwise, whoever controls the Vault of dev could use it to log in to prod.',
  check: (stack, all = []) => {
    const others = all.filter(({ environment }) => environment.name !== stack.environment.name);
    return recipientsIn(stack).flatMap(({ at, recipient }) => {
      const other = others.find((one) => recipientsIn(one).some((two) => two.recipient === recipient));
      if (!other) return [];
      return [{ at, fix: `'${recipient}' is also accepted in ${other.name}. Include the name of the environment.` }];
    });
  },
};

/** What clients name as the recipient: the audience of a token, or the header of a signed request. */
function recipientsIn(stack: SynthesizedStack) {
  return [
    ...stack
      .resources('vault_jwt_auth_backend_role')
      .flatMap((at) => texts(at.config['bound_audiences']).map((recipient) => ({ at, recipient }))),
    ...stack
      .resources('vault_aws_auth_backend_client')
      .flatMap((at) => texts(at.config['iam_server_id_header_value']).map((recipient) => ({ at, recipient }))),
  ];
}

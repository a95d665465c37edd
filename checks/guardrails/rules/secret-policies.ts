import { refersTo } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';
import { denies } from './policy-statements';

export const secretPolicies: Guardrail = {
  id: 'SR-SECRET-02',
  title: 'Secrets in Secrets Manager refuse changes of their own policy',
  why: 'CI can write the policies of secrets. Without this denial, it could let anyone read and replace recovery shares.',
  check: (stack) => {
    const safe = stack
      .resources('aws_secretsmanager_secret_policy')
      .filter(({ config }) => denies(config['policy'], 'secretsmanager:PutResourcePolicy'));
    return stack
      .resources('aws_secretsmanager_secret')
      .filter((secret) => !safe.some(({ config }) => refersTo(config['secret_arn'], secret)))
      .map((at) => ({
        at,
        fix: 'Add a SecretsmanagerSecretPolicy that denies secretsmanager:PutResourcePolicy to CI.',
      }));
  },
};

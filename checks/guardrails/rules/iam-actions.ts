import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import { blocks, texts } from '../../../synth/terraform-json';
import type { Finding, Guardrail } from '../guardrail';
import { isAllActions, statements } from './policy-statements';

/** Checks identity policies only. In a key policy, AWS requires `kms:*` for the account root. */
export const iamActions: Guardrail = {
  id: 'SR-IAM-01',
  title: 'No IAM policy allows all actions, not even those of one service',
  why: 'A wildcard also allows future actions, and hides which ones are needed.',
  sameAs: ['CKV_AWS_62', 'CKV_AWS_63', 'CKV_AWS_274', 'CKV2_AWS_40', 'AWS-0057', 'AWS-0345'],
  check: (stack) => [...tooWide(stack), ...administrators(stack)],
};

function tooWide(stack: SynthesizedStack): readonly Finding[] {
  const policies: readonly { at: SynthesizedElement; policy: unknown }[] = [
    ...['aws_iam_policy', 'aws_iam_role_policy', 'aws_iam_user_policy', 'aws_iam_group_policy'].flatMap((type) =>
      stack.resources(type).map((at) => ({ at, policy: at.config['policy'] })),
    ),
    ...stack
      .resources('aws_iam_role')
      .flatMap((at) => blocks(at.config['inline_policy']).map(({ policy }) => ({ at, policy }))),
  ];
  return policies.flatMap(({ at, policy }) => {
    const found = statements(policy);
    if (!found) return [{ at, fix: 'Write the policy as a JSON string, so that guardrails can check it.' }];
    const allowed = found.filter(({ allows }) => allows);
    const wildcards = allowed.flatMap(({ actions }) => actions).filter(isAllActions);
    if (wildcards.length > 0) return [{ at, fix: `Name the actions instead of ${wildcards.join(', ')}.` }];
    return allowed.some(({ inverted }) => inverted)
      ? [{ at, fix: 'Name the actions with Action instead of NotAction.' }]
      : [];
  });
}

function administrators(stack: SynthesizedStack): readonly Finding[] {
  return stack
    .allResources()
    .filter(({ type }) => type === 'aws_iam_role' || /^aws_iam_(role|user|group)?_?policy_attachment$/.test(type))
    .filter(({ config }) =>
      [...texts(config['policy_arn']), ...texts(config['managed_policy_arns'])].some((arn) =>
        arn.endsWith('/AdministratorAccess'),
      ),
    )
    .map((at) => ({ at, fix: 'Replace AdministratorAccess with a policy that names the actions that are needed.' }));
}

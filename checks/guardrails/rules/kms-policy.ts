import type { Guardrail } from '../guardrail';
import { coversService, type Statement, statements } from './policy-statements';

export const kmsPolicy: Guardrail = {
  id: 'SR-KMS-02',
  title: 'Every KMS key has its own policy, which names its principals and gives full access to the account root only',
  why: 'A key policy can grant access that no IAM policy limits, also to other accounts.',
  sameAs: ['CKV_AWS_33', 'CKV2_AWS_64'],
  check: (stack) =>
    ['aws_kms_key', 'aws_kms_replica_key']
      .flatMap((type) => stack.resources(type))
      .filter(({ config }) => {
        const policy = statements(config['policy']);
        return !policy || policy.some((statement) => statement.allows && isTooWide(statement));
      })
      .map((at) => ({
        at,
        fix: 'Write the policy as a JSON string. Name each principal, and allow kms:* to the account root only.',
      })),
};

function isTooWide(statement: Statement): boolean {
  const { principals, inverted } = statement;
  if (inverted || principals.includes('*')) return true;
  const everything = coversService(statement, 'kms');
  return everything && !principals.every((principal) => /^(\d{12}|arn:aws:iam::\d{12}:root)$/.test(principal));
}

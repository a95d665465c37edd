import { DescribeKeyCommand, GetKeyPolicyCommand, KMSClient } from '@aws-sdk/client-kms';
import { type Finding, failure, warning } from '../../../../checks/compliance/finding';
import { sealPermissions } from '../../../../constructs/seal/seal-permissions';
import { nameOf, unsealKeyId } from '../../../../stacks/names';
import { awsAccess, awsRefusal } from '../../../clients/aws';
import type { Target } from '../../../context';
import type { Check } from '../../../operate/doctor/check';
import { summary } from './problems';
import { applies, type Request, replaceNotPrincipal, statementsOf } from './resource-policy';

export const sealKey: Check = {
  id: 'existing-seal-key',
  why: 'Vault unseals only with an enabled symmetric key that its role can use. No snapshot can be restored without the key.',
  concerns: ({ existing }) => existing.sealKey !== undefined,
  run: async (context) => {
    const { environment } = context;
    const { account, region, seal } = environment;
    const arn = unsealKeyId(environment, region);
    const user = {
      roleArn: `arn:aws:iam::${account}:role/${nameOf(environment)}-vault`,
      actions: sealPermissions(arn).Action,
    };
    const problems = await keyProblems(context, arn, 'correct existing.sealKey', user);
    if (seal.recoveryRegion && !problems.some(({ verdict }) => verdict === 'failure')) {
      const replicate = `aws kms replicate-key --key-id ${arn} --replica-region ${seal.recoveryRegion} --region ${region}`;
      // The environment that recovers this one checks the policy for its own role.
      problems.push(
        ...(await keyProblems(context, unsealKeyId(environment, seal.recoveryRegion), askOwner(replicate))),
      );
    }
    return summary(problems, `${arn}${seal.recoveryRegion ? `, with a replica in ${seal.recoveryRegion}` : ''}`);
  },
};

const askOwner = (command: string) => `ask the owner of the key to run: ${command}`;

interface KeyUser extends Pick<Request, 'roleArn' | 'context'> {
  readonly actions: readonly string[];
}

/** Why a key cannot encrypt, or cannot do so for a role. @param ifMissing What to do if there is no such key. */
export async function keyProblems(
  target: Target,
  KeyId: string,
  ifMissing: string,
  user?: KeyUser,
): Promise<Finding[]> {
  const region = KeyId.split(':')[3]!;
  const kms = new KMSClient(awsAccess(target, region));
  const answer = await kms.send(new DescribeKeyCommand({ KeyId })).catch((error: Error) => {
    if (error.name !== 'NotFoundException') throw awsRefusal(`Cannot read the key ${KeyId}`, error);
  });
  const key = answer?.KeyMetadata;
  if (!key) return [failure(`${KeyId} does not exist`, ifMissing)];
  const another = 'use a symmetric customer managed key';
  if (key.KeyManager === 'AWS') return [failure(`AWS manages ${KeyId} for one of its services`, another)];
  if (key.KeySpec !== 'SYMMETRIC_DEFAULT') return [failure(`${KeyId} is an ${key.KeySpec} key`, another)];

  const problems: Finding[] = [];
  if (key.KeyState !== 'Enabled') {
    const flags = `--key-id ${KeyId} --region ${region}`;
    const cancel = key.KeyState === 'PendingDeletion' ? `aws kms cancel-key-deletion ${flags}, then ` : '';
    problems.push(failure(`${KeyId} is ${key.KeyState}`, askOwner(`${cancel}aws kms enable-key ${flags}`)));
  }
  if (key.ValidTo) {
    const date = key.ValidTo.toISOString().slice(0, 10);
    problems.push(warning(`the material of ${KeyId} expires on ${date}`, 'import it again without an expiry date'));
  }
  if (!user) return problems;
  const { Policy } = await kms.send(new GetKeyPolicyCommand({ KeyId, PolicyName: 'default' })).catch((error: Error) => {
    throw awsRefusal(`Cannot read the policy of the key ${KeyId}`, error);
  });
  return [...problems, ...policyProblems(KeyId, Policy, user)];
}

function policyProblems(resource: string, policy: string | undefined, { actions, ...user }: KeyUser): Finding[] {
  const statements = statementsOf(policy);
  const decide = (action: string) => {
    const [allows = [], denies = []] = ['Allow', 'Deny'].map((effect) =>
      statements.filter(({ Effect }) => Effect === effect).map((one) => applies(one, { ...user, action, resource })),
    );
    if (denies.includes('yes') || allows.every((one) => one === 'no')) return 'no';
    return allows.includes('yes') && !denies.includes('maybe') ? 'yes' : 'maybe';
  };
  const { roleArn } = user;
  const those = (answer: string) => actions.filter((action) => decide(action) === answer).join(', ');
  if (those('no')) {
    // KMS refuses a policy that names a role which does not exist yet.
    const principal = `${roleArn.split(':role/')[0]}:root`;
    const hasNotPrincipal = statements.some(
      (statement) =>
        statement.Effect === 'Deny' &&
        statement.NotPrincipal &&
        actions.some((action) => applies(statement, { ...user, action, resource }) === 'yes'),
    );
    return [
      failure(
        `the policy of ${resource} does not allow ${those('no')} to ${roleArn}`,
        hasNotPrincipal
          ? `ask the owner of the key to ${replaceNotPrincipal} ${roleArn}`
          : `ask the owner of the key to allow this to the principal ${principal}, with the condition aws:PrincipalArn = ${roleArn}`,
      ),
    ];
  }
  if (!those('maybe')) return [];
  return [
    warning(
      `the policy of ${resource} has conditions for ${those('maybe')}`,
      `ask the owner of the key whether ${roleArn} meets them`,
    ),
  ];
}

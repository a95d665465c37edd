import { DescribeKeyCommand, KMSClient } from '@aws-sdk/client-kms';
import { DescribeSecretCommand, SecretsManagerClient } from '@aws-sdk/client-secrets-manager';
import { type Finding, failure, ok, warning } from '../../../../checks/compliance/finding';
import { recoveryKeyAlias, recoveryShareName, unsealKeyId } from '../../../../stacks/names';
import { awsAccess, awsRefusal } from '../../../clients/aws';
import type { Target } from '../../../context';
import { counted } from '../../../text';
import { type Check, dateOf } from '../check';

export const sealKey: Check = {
  id: 'seal-key',
  why: 'Without this key Vault cannot unseal, and no snapshot can be restored. Recovery shares do not replace it.',
  run: (context) => keyIn(context, context.environment.region),
};

export const sealKeyReplica: Check = {
  id: 'seal-key-replica',
  why: 'If the region of the seal key fails, snapshots can be restored only with its replica.',
  run: async (context) => {
    const { recoveryRegion } = context.environment.seal;
    return recoveryRegion ? keyIn(context, recoveryRegion) : ok('not configured');
  },
};

async function keyIn(target: Target, region: string): Promise<Finding> {
  const { environment } = target;
  const owner = environment.seal.replicaOf ?? environment.name;
  const KeyId = unsealKeyId(environment, region);
  const alias = KeyId.replace(/^alias\//, '');
  const exists = environment.existing.sealKey !== undefined;
  const kms = new KMSClient(awsAccess(target, region));
  const answer = await kms.send(new DescribeKeyCommand({ KeyId })).catch((error: Error) => {
    if (error.name === 'NotFoundException') return undefined;
    throw awsRefusal(`Cannot read the key ${alias}`, error);
  });
  const key = answer?.KeyMetadata;
  if (!key)
    return failure(
      `${alias} does not exist in ${region}`,
      exists ? `run: npx strongroom preflight ${environment.name}` : `deploy the stack ${owner}-seal`,
    );
  if (key.KeyState === 'Enabled') return ok(`${alias} in ${region} is enabled`);
  const flags = `--key-id ${key.KeyId} --region ${region}`;
  const cancel = key.KeyState === 'PendingDeletion' ? `aws kms cancel-key-deletion ${flags}, then ` : '';
  const date = key.DeletionDate ? `, on ${dateOf(key.DeletionDate)}` : '';
  return failure(
    `${alias} in ${region} is ${key.KeyState}${date}`,
    `${exists ? 'as the owner of the key' : 'with the break-glass role'}: ${cancel}aws kms enable-key ${flags}`,
  );
}

export const recoveryShareCopies: Check = {
  id: 'recovery-share-copies',
  why: 'If the region of the recovery shares fails, a root token can be generated only with their copies.',
  run: async (context) => {
    const { recovery, seal, name } = context.environment;
    const region = seal.recoveryRegion;
    if (!recovery || !region) return ok('not configured');
    const secrets = new SecretsManagerClient(awsAccess(context));
    const copies = await Promise.all(
      Object.keys(recovery.holders).map(async (holder) => {
        const SecretId = recoveryShareName(name, holder);
        const secret = await secrets.send(new DescribeSecretCommand({ SecretId })).catch((error: Error) => {
          throw awsRefusal(`Cannot read the secret ${SecretId}`, error);
        });
        const copy = secret.ReplicationStatus?.find(({ Region }) => Region === region);
        const details = copy?.StatusMessage ? ` (${copy.StatusMessage})` : '';
        return {
          SecretId,
          status: copy?.Status,
          text: `${holder} ${copy ? `is ${copy.Status}${details}` : 'has no copy'}`,
        };
      }),
    );
    const outdated = copies.filter(({ status }) => status !== 'InSync');
    if (outdated.length === 0) return ok(`${counted(copies.length, 'share')} copied to ${region}, in sync`);
    const found = `in ${region}: ${outdated.map(({ text }) => text).join(', ')}`;
    if (outdated.every(({ status }) => status === 'InProgress')) return warning(found, 'check again in a minute');
    return failure(
      found,
      'with a role that can use both keys, for each: aws secretsmanager replicate-secret-to-regions --add-replica-regions ' +
        `Region=${region},KmsKeyId=alias/${recoveryKeyAlias(name)} --secret-id ${outdated[0]!.SecretId}`,
    );
  },
};

import { DeleteObjectCommand, paginateListObjectsV2 } from '@aws-sdk/client-s3';
import { stateBucket, stateFolder } from '../../../stacks/names';
import { awsRefusal } from '../../clients/aws';
import { bucketClient } from '../../clients/bucket';
import type { Target } from '../../context';

/**
 * Deletes the states of a destroyed environment from an existing bucket, with the records of their applies. Their key may end with the
 * environment, and a new one of the same name could not read them. Old versions stay, for as long as the bucket keeps them.
 */
export async function deleteSharedStates(target: Target): Promise<void> {
  const { environment } = target;
  if (!environment.existing.stateBucket) return;
  const client = bucketClient(target);
  const Bucket = stateBucket(environment);
  const Prefix = `${stateFolder(environment)}/`;
  const stack = `${environment.name}-[\\w-]+`;
  const own = new RegExp(`^(${stack}/terraform\\.tfstate|_applied/${stack}\\.json)$`);
  try {
    for await (const { Contents = [] } of paginateListObjectsV2({ client }, { Bucket, Prefix })) {
      for (const { Key = '' } of Contents) {
        if (own.test(Key.slice(Prefix.length))) await client.send(new DeleteObjectCommand({ Bucket, Key }));
      }
    }
  } catch (error) {
    throw awsRefusal(`Cannot delete the states in s3://${Bucket}/${Prefix}`, error as Error);
  }
}

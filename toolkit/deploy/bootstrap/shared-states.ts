import { DeleteObjectCommand, paginateListObjectsV2, S3Client } from '@aws-sdk/client-s3';
import type { Environment } from '../../../config/environment';
import { stateBucket, stateFolder } from '../../../stacks/names';
import { ambient } from '../../ambient';
import { awsAccess, awsRefusal } from '../../clients/aws';

/**
 * Deletes the states of a destroyed environment from an existing bucket, with the records of their applies. Their key may end with the
 * environment, and a new one of the same name could not read them. Old versions stay, for as long as the bucket keeps them.
 */
export async function deleteSharedStates(environment: Environment): Promise<void> {
  if (!environment.existing.stateBucket) return;
  const client = new S3Client(awsAccess(ambient(environment)));
  const bucket = { Bucket: stateBucket(environment), ExpectedBucketOwner: environment.account };
  const Prefix = `${stateFolder(environment)}/`;
  const stack = `${environment.name}-[\\w-]+`;
  const own = new RegExp(`^(${stack}/terraform\\.tfstate|_applied/${stack}\\.json)$`);
  try {
    for await (const { Contents = [] } of paginateListObjectsV2({ client }, { ...bucket, Prefix })) {
      for (const { Key = '' } of Contents) {
        if (own.test(Key.slice(Prefix.length))) await client.send(new DeleteObjectCommand({ ...bucket, Key }));
      }
    }
  } catch (error) {
    throw awsRefusal(`Cannot delete the states in s3://${bucket.Bucket}/${Prefix}`, error as Error);
  }
}

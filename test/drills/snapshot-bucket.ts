import { CreateBucketCommand, S3Client } from '@aws-sdk/client-s3';
import { SnapshotStore } from '../../toolkit/operate/snapshot/store';
import { awsAccess, targetOf } from '../context';
import type { World } from './world';

/** Creates the bucket for snapshots, unless an earlier drill has. */
export async function snapshotBucket({ environment }: World): Promise<SnapshotStore> {
  const store = SnapshotStore.of(targetOf(environment));
  const CreateBucketConfiguration = { LocationConstraint: environment.region as 'ap-southeast-1' };
  const create = new CreateBucketCommand({ Bucket: store.bucket, CreateBucketConfiguration });
  await new S3Client(awsAccess(environment)).send(create).catch((error: Error) => {
    if (error.name !== 'BucketAlreadyOwnedByYou') throw error;
  });
  return store;
}

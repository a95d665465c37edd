import { S3Client } from '@aws-sdk/client-s3';
import type { Target } from '../context';
import { awsAccess } from './aws';

export interface BucketOptions {
  /** @default - the region of the environment */
  readonly region?: string;
  /** ID of the AWS account that must own the bucket. @default - the account of the environment */
  readonly owner?: string;
  /** Whether the bucket can be in another region than the expected one. @default false */
  readonly followRegionRedirects?: boolean;
}

/**
 * Returns a client of S3 that names the expected owner in every request. Names of buckets are global, so another account can take a name
 * that is free. S3 then refuses the request.
 */
export function bucketClient(target: Target, options: BucketOptions = {}): S3Client {
  const { region, owner = target.environment.account, followRegionRedirects = false } = options;
  const client = new S3Client({ ...awsAccess(target, region), followRegionRedirects });
  client.middlewareStack.add(
    (next) => (args) => {
      const source = 'CopySource' in args.input && { ExpectedSourceBucketOwner: owner };
      return next({ ...args, input: { ...args.input, ExpectedBucketOwner: owner, ...source } });
    },
    { step: 'initialize', name: 'expectedBucketOwner' },
  );
  return client;
}

import { GetBucketVersioningCommand, GetObjectCommand, paginateListObjectsV2 } from '@aws-sdk/client-s3';
import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { stateBucket, stateFolder } from '../../../../stacks/names';
import { awsRefusal, callerIdentity } from '../../../clients/aws';
import { bucketClient } from '../../../clients/bucket';
import { counted } from '../../../text';
import type { Check } from '../check';

export const account: Check = {
  id: 'account',
  why: 'All commands read and change the account that you are logged in to.',
  run: async (context) => {
    const { environment, identity } = context;
    const { account, arn } = await callerIdentity(context);
    const { region } = environment;
    if (account !== environment.account) {
      return failure(
        `you are logged in to account ${account}, but the environment is in ${environment.account}`,
        `log in to account ${environment.account}`,
      );
    }
    const configured = identity.variables['AWS_REGION'] || identity.variables['AWS_DEFAULT_REGION'];
    if (configured && configured !== region) {
      return warning(
        `AWS_REGION is ${configured}, but the environment is in ${region}`,
        `set AWS_REGION to ${region}, because other tools use it`,
      );
    }
    return ok(`${arn} in ${region}`);
  },
};

export const state: Check = {
  id: 'state',
  why: 'Without its states Terraform would create everything again. A locked state cannot be changed.',
  run: async (context) => {
    const { environment } = context;
    const { name } = environment;
    const Bucket = stateBucket(environment);
    const bootstrap = `run: npx strongroom ${environment.existing.stateBucket ? 'preflight' : 'bootstrap'} ${name}`;
    const Prefix = `${stateFolder(environment)}/`;
    const client = bucketClient(context);
    try {
      const { Status } = await client.send(new GetBucketVersioningCommand({ Bucket }));
      if (Status !== 'Enabled') {
        return failure(`${Bucket} has no versioning, so an overwritten state would be lost`, bootstrap);
      }
      const keys: string[] = [];
      for await (const { Contents = [] } of paginateListObjectsV2({ client }, { Bucket, Prefix })) {
        keys.push(...Contents.map(({ Key = '' }) => Key).filter((key) => key.includes('.tfstate')));
      }
      const locks = keys.filter((key) => key.endsWith('.tflock'));
      if (locks.length === 0) return ok(`${counted(keys.length, 'state')} in ${Bucket}, none locked`);
      const found = await Promise.all(
        locks.map(async (Key) => {
          const { Body } = await client.send(new GetObjectCommand({ Bucket, Key }));
          // Keys end with prod/prod-vault/terraform.tfstate.tflock.
          return { stack: Key.split('/').at(-2), ...JSON.parse((await Body?.transformToString()) ?? '{}') };
        }),
      );
      return warning(
        found.map((one) => `${one.stack} locked by ${one.Who} since ${one.Created} (${one.Operation})`).join(', '),
        `wait until these runs have ended; if they were killed: ${found
          .map(({ stack, ID }) => `terraform force-unlock ${ID} in cdktf.out/stacks/${stack}`)
          .join(', ')}`,
      );
    } catch (error) {
      if ((error as Error).name === 'NoSuchBucket') return failure(`the bucket ${Bucket} does not exist`, bootstrap);
      throw awsRefusal(`Cannot read the bucket ${Bucket}`, error as Error);
    }
  },
};

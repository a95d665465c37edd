import {
  GetBucketLifecycleConfigurationCommand,
  GetBucketLocationCommand,
  GetBucketPolicyCommand,
  GetBucketVersioningCommand,
  GetPublicAccessBlockCommand,
  type LifecycleRule,
} from '@aws-sdk/client-s3';
import { type Finding, failure, warning } from '../../../../checks/compliance/finding';
import type { Environment } from '../../../../config/environment';
import { ciRoleNames } from '../../../../stacks/ci';
import { stateBucket, stateFolder, stateKey, stateKeyArn } from '../../../../stacks/names';
import { awsRefusal } from '../../../clients/aws';
import { bucketClient } from '../../../clients/bucket';
import type { Target } from '../../../context';
import type { Check } from '../../../operate/doctor/check';
import { keyProblems } from './keys';
import { summary } from './problems';
import {
  applies,
  coversRequest,
  isForEveryone,
  replaceNotPrincipal,
  type Statement,
  statementsOf,
} from './resource-policy';

export const bucket: Check = {
  id: 'existing-bucket',
  why: 'Without its states Terraform would create everything again. Strongroom does not change the settings of this bucket.',
  concerns: ({ existing }) => existing.stateBucket !== undefined,
  run: checkBucket,
};

/** Checks that the existing bucket of an environment can keep its states. */
export async function checkBucket(target: Target): Promise<Finding> {
  const { environment } = target;
  const { account, existing, region } = environment;
  const Bucket = stateBucket(environment);
  const s3 = bucketClient(target, { followRegionRedirects: true });
  // S3 reports a missing setting as an error.
  const absent = (error: Error) => {
    if (error.name.startsWith('NoSuch')) return undefined;
    throw awsRefusal(`Cannot read the bucket ${Bucket} in account ${account}`, error);
  };
  const location = await s3.send(new GetBucketLocationCommand({ Bucket })).catch(absent);
  if (!location) return failure(`the bucket ${Bucket} does not exist`, 'correct existing.stateBucket.name');
  const actual = (location.LocationConstraint || 'us-east-1').replace(/^EU$/, 'eu-west-1');
  if (actual !== region) {
    return failure(
      `${Bucket} is in ${actual}`,
      `use a bucket in ${region}, so that the loss of ${actual} loses no state`,
    );
  }

  const keyArn = existing.stateBucket?.keyArn;
  const context = { 'kms:viaservice': `s3.${region}.amazonaws.com` };
  const user = { roleArn: applyRole(environment), actions: ['kms:Decrypt', 'kms:GenerateDataKey'], context };
  const [versioning, block, policy, lifecycle, ofKey] = await Promise.all([
    s3.send(new GetBucketVersioningCommand({ Bucket })).catch(absent),
    s3.send(new GetPublicAccessBlockCommand({ Bucket })).catch(absent),
    s3.send(new GetBucketPolicyCommand({ Bucket })).catch(absent),
    s3.send(new GetBucketLifecycleConfigurationCommand({ Bucket })).catch(absent),
    keyArn ? keyProblems(target, keyArn, 'correct existing.stateBucket.keyArn', user) : [],
  ]);
  const folder = `${stateFolder(environment)}/`;
  const problems = [...ofKey, ...policyProblems(environment, statementsOf(policy?.Policy))];
  if (versioning?.Status !== 'Enabled') {
    const command = `aws s3api put-bucket-versioning --bucket ${Bucket} --versioning-configuration Status=Enabled`;
    problems.push(failure(`${Bucket} has no versioning`, `ask the owner of the bucket to run: ${command}`));
  }
  if (Object.values(block?.PublicAccessBlockConfiguration ?? {}).filter(Boolean).length < 4) {
    const fix = 'ask the owner of the bucket to turn on Block Public Access, unless the account has it';
    problems.push(warning(`${Bucket} does not block all public access`, fix));
  }
  for (const { ID } of lifecycle?.Rules?.filter((rule) => removesObjects(rule, folder)) ?? []) {
    const fix = 'use an existing.stateBucket.prefix to which the rule does not apply';
    problems.push(failure(`the lifecycle rule ${ID} would delete or archive the states`, fix));
  }
  return summary(problems, `s3://${Bucket}/${folder}`);
}

function applyRole(environment: Environment): string {
  return `arn:aws:iam::${environment.account}:role/${ciRoleNames(environment).apply}`;
}

function* policyProblems(environment: Environment, statements: readonly Statement[]): Iterable<Finding> {
  const name = stateBucket(environment);
  const state = `arn:aws:s3:::${name}/${stateKey(environment, `${environment.name}-vault`)}`;
  const roleArn = applyRole(environment);
  const header = 's3:x-amz-server-side-encryption';
  const context = { [header]: 'aws:kms', [`${header}-aws-kms-key-id`]: stateKeyArn(environment) };
  const requests = [
    { roleArn, action: 's3:GetObject', resource: state },
    { roleArn, action: 's3:PutObject', resource: state, context },
    { roleArn, action: 's3:DeleteObject', resource: `${state}.tflock` },
  ];
  for (const [index, statement] of statements.entries()) {
    const { Sid = `${index + 1}`, Effect, Condition } = statement;
    const place = `the statement ${Sid} of the bucket's policy`;
    const decide = Effect === 'Allow' ? coversRequest : applies;
    const those = (...answers: readonly string[]) =>
      requests.flatMap((one) => (answers.includes(decide(statement, one)) ? one.action : [])).join(', ');
    if (Effect === 'Allow') {
      if (!isForEveryone(statement) || !those('yes', 'maybe')) continue;
      yield (Condition ? warning : failure)(
        `${place} allows ${those('yes', 'maybe')} to everyone${Condition ? ' who meets its conditions' : ''}`,
        'use an existing.stateBucket.prefix to which it does not apply, or another bucket',
      );
    } else if (those('yes')) {
      const keys = Object.values(Condition ?? {}).flatMap((values) => values[`${header}-aws-kms-key-id`] ?? []);
      const change = statement.NotPrincipal
        ? `${replaceNotPrincipal} ${roleArn}`
        : `allow this to ${roleArn}, with SSE-KMS`;
      const ask = `ask the owner of the bucket to ${change}`;
      yield failure(`${place} denies ${those('yes')}`, keys[0] ? `set existing.stateBucket.keyArn to ${keys[0]}` : ask);
    } else if (those('maybe')) {
      const fix = `ask the owner of the bucket whether it applies to ${roleArn}`;
      yield warning(`${place} can deny ${those('maybe')}`, fix);
    }
  }
}

/** Whether a rule deletes current objects in a folder, or moves them to where they cannot be read at once. */
function removesObjects({ Status, Prefix, Filter, Expiration, Transitions = [] }: LifecycleRule, folder: string) {
  const prefix = Filter?.Prefix ?? Filter?.And?.Prefix ?? Prefix ?? '';
  // States have no tags.
  if (Status !== 'Enabled' || Filter?.Tag || Filter?.And?.Tags?.length) return false;
  const archives = Transitions.some(
    ({ StorageClass }) => StorageClass === 'GLACIER' || StorageClass === 'DEEP_ARCHIVE',
  );
  return (folder.startsWith(prefix) || prefix.startsWith(folder)) && (archives || Expiration?.Days || Expiration?.Date);
}

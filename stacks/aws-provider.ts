import { AwsProvider } from '@cdktf/provider-aws/lib/provider';
import type { TerraformStack } from 'cdktf';
import type { Environment } from '../config/environment';

/**
 * The AWS provider of an environment. It refuses to work in any other account, and tags everything that it creates.
 *
 * @param region Region of an additional provider. @default - the environment's region, as the default provider of the stack
 */
export function awsProvider(stack: TerraformStack, environment: Environment, region?: string): AwsProvider {
  const { account, tags } = environment;
  return new AwsProvider(stack, region ? `aws-${region}` : 'aws', {
    region: region ?? environment.region,
    ...(region && { alias: region }),
    allowedAccountIds: [account],
    defaultTags: [{ tags: { ...tags } }],
  });
}

import { Construct } from 'constructs';
import { type AwsAssumedRole, AwsEngine, AzureEngine, Duration, type TenantProps } from 'strongroom';
import { azure } from './accounts';

const HOUR = Duration.hours(1);
const bucket = (name: string) => [`arn:aws:s3:::${name}`, `arn:aws:s3:::${name}/*`];

/** Credentials for AWS and Azure that expire. Policies name each bucket, because `smart-dairy-*` would include Vault's backups. */
export class Clouds extends Construct {
  /** Exists with the stage `prod` only. Other stages have no buckets. */
  readonly s3Readonly: AwsAssumedRole | undefined;
  readonly azure: AzureEngine;

  constructor(
    scope: Construct,
    id: string,
    { account, region, stages }: Pick<TenantProps, 'account' | 'region' | 'stages'>,
  ) {
    super(scope, id);
    const aws = new AwsEngine(this, 'aws', {
      path: 'smart-dairy/aws',
      region,
    });
    if (stages.includes('prod')) this.s3Readonly = addBuckets(aws, account);

    this.azure = new AzureEngine(this, 'azure', { path: 'smart-dairy/azure', ...azure });
    this.azure.servicePrincipal('blob-contributor', {
      roles: [
        {
          role: 'Storage Blob Data Contributor',
          scope:
            `/subscriptions/${azure.subscriptionId}/resourceGroups/smart-dairy-prod` +
            '/providers/Microsoft.Storage/storageAccounts/smartdairyblob',
        },
      ],
      ttl: HOUR,
      maxTtl: Duration.hours(4),
    });
  }
}

/** @returns the role of milk-tracker. Nothing uses the other two yet. */
function addBuckets(aws: AwsEngine, account: string): AwsAssumedRole {
  const role = (name: string) => [`arn:aws:iam::${account}:role/smart-dairy-${name}`];
  aws.assumedRole('s3-sts-role', {
    roleArns: role('s3-sts-role'),
    policy: [{ actions: ['s3:GetObject', 's3:PutObject'], resources: ['arn:aws:s3:::smart-dairy-data-prod/*'] }],
    sessionTags: { Environment: 'production', Application: 'milk-tracker' },
    ttl: HOUR,
  });
  aws.assumedRole('s3-federated', {
    roleArns: role('s3-federated'),
    policy: [
      {
        actions: ['s3:GetObject', 's3:PutObject', 's3:DeleteObject', 's3:ListBucket'],
        resources: bucket('smart-dairy-data'),
      },
    ],
    ttl: HOUR,
  });
  return aws.assumedRole('s3-readonly', {
    roleArns: role('s3-readonly'),
    policy: [{ actions: ['s3:GetObject', 's3:ListBucket'], resources: bucket('smart-dairy-data-prod') }],
    ttl: HOUR,
  });
}

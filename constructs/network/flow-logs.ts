import { FlowLog } from '@cdktf/provider-aws/lib/flow-log';
import { IamRole } from '@cdktf/provider-aws/lib/iam-role';
import { IamRolePolicy } from '@cdktf/provider-aws/lib/iam-role-policy';
import { Construct } from 'constructs';
import { z } from 'zod';
import { addLogGroup } from '../aws/log-group';
import { policyJson } from '../aws/policy';
import { accountId, logRetentionDays, namePrefix, region, vpcId } from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';

export interface FlowLogsProps {
  /** First part of the names of the log group, its key and its role. */
  readonly name: string;
  /** ID of the AWS account. */
  readonly accountId: string;
  /** AWS region, for example `eu-central-1`. */
  readonly region: string;
  /** ID of the VPC whose traffic is logged. */
  readonly vpcId: string;
  /** Number of days that logs are kept. CloudWatch Logs offers certain numbers only, such as 365. */
  readonly retentionDays: number;
  /**
   * Class of the log group. `INFREQUENT_ACCESS` costs half as much, and can be searched, but cannot have alarms or subscriptions. The class of an
   * existing group cannot change.
   *
   * @default 'STANDARD'
   */
  readonly logClass?: 'STANDARD' | 'INFREQUENT_ACCESS';
}

const schema = z.strictObject({
  name: namePrefix,
  accountId,
  region,
  vpcId,
  retentionDays: logRetentionDays,
  logClass: z.enum(['STANDARD', 'INFREQUENT_ACCESS']).exactOptional(),
} satisfies PropSchemas<FlowLogsProps>);

/**
 * Flow logs of a VPC: accepted and rejected traffic, aggregated by the minute, in an encrypted log group.
 *
 * @example
 * new FlowLogs(scope, 'flow-logs', { name: 'prod', accountId, region, vpcId: network.vpcId, retentionDays: 365 });
 */
export class FlowLogs extends Construct {
  constructor(scope: Construct, id: string, props: FlowLogsProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { accountId, region, name, retentionDays, logClass } = props;
    const logGroup = addLogGroup(this, {
      accountId,
      region,
      name: `/strongroom/${name}/flow-logs`,
      keyAlias: `${name}-flow-logs`,
      retentionDays,
      ...(logClass && { logClass }),
    });
    const role = new IamRole(this, 'Role', {
      name: `${name}-flow-logs`,
      assumeRolePolicy: policyJson({
        Effect: 'Allow',
        Principal: { Service: 'vpc-flow-logs.amazonaws.com' },
        Action: 'sts:AssumeRole',
        Condition: {
          StringEquals: { 'aws:SourceAccount': accountId },
          ArnLike: { 'aws:SourceArn': `arn:aws:ec2:${region}:${accountId}:vpc-flow-log/*` },
        },
      }),
    });
    new IamRolePolicy(this, 'Write', {
      name: 'write-flow-logs',
      role: role.id,
      policy: policyJson(
        {
          Effect: 'Allow',
          Action: ['logs:CreateLogStream', 'logs:PutLogEvents', 'logs:DescribeLogStreams'],
          Resource: `${logGroup.arn}:*`,
        },
        // IAM knows no resource for this action.
        { Effect: 'Allow', Action: 'logs:DescribeLogGroups', Resource: '*' },
      ),
    });
    new FlowLog(this, 'Resource', {
      vpcId: props.vpcId,
      trafficType: 'ALL',
      maxAggregationInterval: 60,
      logDestinationType: 'cloud-watch-logs',
      logDestination: logGroup.arn,
      iamRoleArn: role.arn,
      tags: { Name: name },
    });
  }
}

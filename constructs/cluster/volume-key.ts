import { Construct } from 'constructs';
import { z } from 'zod';
import { addCustomerKey } from '../aws/customer-key';
import { accountId, kmsAlias } from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';

export interface VolumeKeyProps {
  /** Account that owns the key and the cluster. */
  readonly accountId: string;
  /** Name of the key's alias, without `alias/`. */
  readonly alias: string;
}

const schema = z.strictObject({ accountId, alias: kmsAlias } satisfies PropSchemas<VolumeKeyProps>);

/**
 * The KMS key that encrypts the disks of nodes and the volumes of pods.
 *
 * Auto Scaling starts the nodes with its service-linked role. If the key does not allow this role, no node starts
 * (`Client.InternalError: Client error on launch`); emulators do not show this. The role must exist before the key. In an account that
 * never had an Auto Scaling group, create it with
 * `aws iam create-service-linked-role --aws-service-name autoscaling.amazonaws.com`.
 *
 * @see https://docs.aws.amazon.com/autoscaling/ec2/userguide/key-policy-requirements-EBS-encryption.html
 * @example
 * const volumeKey = new VolumeKey(scope, 'volume-key', { accountId, alias: 'prod-volumes' });
 */
export class VolumeKey extends Construct {
  /** ARN of the key. */
  readonly arn: string;

  constructor(scope: Construct, id: string, props: VolumeKeyProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const autoScaling = {
      AWS: `arn:aws:iam::${props.accountId}:role/aws-service-role/autoscaling.amazonaws.com/AWSServiceRoleForAutoScaling`,
    };
    this.arn = addCustomerKey(this, {
      ...props,
      description: 'Encrypts the disks of nodes and the volumes of pods',
      statements: [
        {
          Sid: 'AutoScalingUses',
          Effect: 'Allow',
          Principal: autoScaling,
          Action: ['kms:Encrypt', 'kms:Decrypt', 'kms:ReEncrypt*', 'kms:GenerateDataKey*', 'kms:DescribeKey'],
        },
        {
          Sid: 'AutoScalingGrantsToDisks',
          Effect: 'Allow',
          Principal: autoScaling,
          Action: 'kms:CreateGrant',
          Condition: { Bool: { 'kms:GrantIsForAWSResource': 'true' } },
        },
      ],
    });
  }
}

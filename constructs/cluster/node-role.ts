import { IamRole } from '@cdktf/provider-aws/lib/iam-role';
import { IamRolePolicyAttachment } from '@cdktf/provider-aws/lib/iam-role-policy-attachment';
import type { ITerraformDependable } from 'cdktf';
import { Construct } from 'constructs';
import { policyJson } from '../aws/policy';
import { roleName } from '../formats';
import { checkProps, newId } from '../props';

/**
 * The IAM role of nodes. It can join the cluster, pull images, and accept sessions of Session Manager. Pods have roles of their own. They
 * cannot use this one, because the metadata service has a hop limit of 1.
 *
 * @example
 * const role = new NodeRole(scope, 'node-role', 'prod-node');
 */
export class NodeRole extends Construct {
  /** ARN of the role. */
  readonly arn: string;
  readonly ready: readonly ITerraformDependable[];

  /** @param name Name of the IAM role. */
  constructor(scope: Construct, id: string, name: string) {
    super(scope, newId(scope, id));
    checkProps(this, roleName, name);
    const role = new IamRole(this, 'Resource', {
      name,
      assumeRolePolicy: policyJson({
        Effect: 'Allow',
        Principal: { Service: 'ec2.amazonaws.com' },
        Action: 'sts:AssumeRole',
      }),
    });
    this.arn = role.arn;
    this.ready = [
      'AmazonEKSWorkerNodePolicy',
      'AmazonEC2ContainerRegistryPullOnly',
      'AmazonSSMManagedInstanceCore',
    ].map(
      (policy) =>
        new IamRolePolicyAttachment(this, policy, { role: role.name, policyArn: `arn:aws:iam::aws:policy/${policy}` }),
    );
  }
}

import { z } from 'zod';
import { WorkloadIdentity, type WorkloadIdentityProps } from '../cluster/workload-identity';
import { eksClusterName } from '../formats';
import { checkProps, instanceOf } from '../props';
import { surroundingsOf } from '../surroundings';
import { stabilizeAllAddresses } from '../terraform/stable-addresses';
import { checkArgument } from '../vault/arguments';
import { Workload } from '../vault/workload';

export interface WorkloadRoleProps extends Pick<WorkloadIdentityProps, 'policyStatements' | 'managedPolicyArns'> {
  /** Beginning of the role's name. Pass `cluster` of the tenant's props. */
  readonly cluster: string;
}

/** `WorkloadIdentity` checks the permissions. */
const schema = z.strictObject({
  cluster: eksClusterName,
  policyStatements: z.unknown().optional(),
  managedPolicyArns: z.unknown().optional(),
});

/**
 * The IAM role of a workload's pods. They get it by EKS Pod Identity, so their service account needs no annotation.
 *
 * @example
 * new WorkloadRole(workload, {
 *   cluster: 'strongroom-prod',
 *   policyStatements: [{ Effect: 'Allow', Action: 's3:GetObject', Resource: 'arn:aws:s3:::shop-pictures/*' }],
 * });
 */
export class WorkloadRole extends WorkloadIdentity {
  /** `<cluster>-<workload>`. CI can create only roles with this prefix. */
  readonly name: string;

  constructor(
    readonly workload: Workload,
    props: WorkloadRoleProps,
  ) {
    checkArgument('WorkloadRole', 'workload', instanceOf(Workload, 'a Workload'), workload);
    checkProps(workload, schema, props);
    const { cluster, ...permissions } = props;
    const clusterName = surroundingsOf(workload).cluster?.name ?? cluster;
    const { namespace, serviceAccount } = workload;
    const name = `${cluster}-${workload.node.id}`;
    super(workload, 'Identity', {
      ...permissions,
      name,
      namespace,
      serviceAccount,
      method: { podIdentity: { clusterName } },
    });
    this.name = name;
    stabilizeAllAddresses(this);
  }
}

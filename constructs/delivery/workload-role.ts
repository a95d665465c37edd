import { WorkloadIdentity, type WorkloadIdentityProps } from '../cluster/workload-identity';
import { instanceOf } from '../props';
import { checkArgument } from '../vault/arguments';
import { Workload } from '../vault/workload';

export interface WorkloadRoleProps extends Pick<WorkloadIdentityProps, 'policyStatements' | 'managedPolicyArns'> {
  /** Name of the EKS cluster. */
  readonly cluster: string;
}

/** The IAM role of a workload's pods. They get it by EKS Pod Identity, so their service account needs no annotation. */
export class WorkloadRole extends WorkloadIdentity {
  /** `<cluster>-<workload>`. CI can create no roles with another beginning. */
  readonly name: string;

  constructor(workload: Workload, props: WorkloadRoleProps) {
    checkArgument('WorkloadRole', 'workload', instanceOf(Workload, 'a Workload'), workload);
    const { cluster: clusterName, ...permissions } = props;
    const { namespace, serviceAccount } = workload;
    const name = `${clusterName}-${workload.node.id}`;
    super(workload, 'Identity', {
      ...permissions,
      name,
      namespace,
      serviceAccount,
      method: { podIdentity: { clusterName } },
    });
    this.name = name;
  }
}

import type { OidcProvider } from '../cluster/workload-identity';
import type { LocatedChart } from './chart';

export interface LoadBalancerControllerProps {
  readonly chart: LocatedChart;
  readonly namespace: string;
  readonly accountId: string;
  readonly region: string;
  readonly vpcId: string;
  readonly clusterName: string;
  readonly oidcProvider: OidcProvider;
  /** Name of the IAM role that the controller gets. */
  readonly roleName: string;
  /** Tags for every load balancer that the controller creates. */
  readonly tags: Readonly<Record<string, string>>;
  /** Whether it also creates application load balancers, for Ingresses. @default false */
  readonly ingresses?: boolean;
}

import { Construct } from 'constructs';
import { z } from 'zod';
import { namespace } from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';
import { type LocatedChart, locatedChart } from './chart';
import { ChartRelease } from './chart-release';

export interface CertManagerProps {
  /** The Helm chart `cert-manager`. */
  readonly chart: LocatedChart;
  /** Existing namespace for its pods. */
  readonly namespace: string;
}

const schema = z.strictObject({
  chart: locatedChart,
  namespace,
} satisfies PropSchemas<CertManagerProps>);

/**
 * Installs cert-manager. Its custom resource definitions outlive the release: deleting them would delete every certificate.
 *
 * @example
 * const chart = { repository: 'oci://quay.io/jetstack/charts', chart: 'cert-manager', version: 'v1.21.1' };
 * new CertManager(scope, 'cert-manager', { chart, namespace: 'cert-manager' });
 */
export class CertManager extends Construct {
  constructor(scope: Construct, id: string, props: CertManagerProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    // By default, pods that are not ready block the drain of a node.
    const podDisruptionBudget = { enabled: true, unhealthyPodEvictionPolicy: 'AlwaysAllow' };
    new ChartRelease(this, 'Release', {
      chart: props.chart,
      name: 'cert-manager',
      namespace: props.namespace,
      values: {
        global: {
          leaderElection: { namespace: props.namespace },
          priorityClassName: 'system-cluster-critical',
        },
        crds: { enabled: true, keep: true },
        podDisruptionBudget,
        replicaCount: 2,
        resources: sized('20m', '128Mi'),
        webhook: {
          podDisruptionBudget,
          replicaCount: 3,
          // It starts within a second, and the rest of a first deployment waits for it.
          readinessProbe: { initialDelaySeconds: 1, periodSeconds: 2, failureThreshold: 7 },
          resources: sized('20m', '64Mi'),
        },
        cainjector: { podDisruptionBudget, replicaCount: 2, resources: sized('20m', '256Mi') },
        startupapicheck: { resources: sized('10m', '64Mi') },
      },
    });
  }
}

function sized(cpu: string, memory: string) {
  return { requests: { cpu, memory }, limits: { memory } };
}

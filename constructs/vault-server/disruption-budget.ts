import { Construct } from 'constructs';
import { z } from 'zod';
import { namespace } from '../formats';
import { CustomResources, defineKind } from '../platform/custom-resources';
import { checkProps, newId } from '../props';
import { podLabels } from './names';
import type { VaultServerProps } from './vault-server-props';

const schema = z.strictObject({ namespace });

const podDisruptionBudget = defineKind(
  'policy/v1',
  'PodDisruptionBudget',
  z.strictObject({
    maxUnavailable: z.int().min(1),
    unhealthyPodEvictionPolicy: z.enum(['AlwaysAllow', 'IfHealthyBudget']),
    selector: z.strictObject({ matchLabels: z.record(z.string(), z.string()) }),
  }),
);

/**
 * Lets Kubernetes evict one Vault node at a time, and sealed or uninitialized nodes always. Otherwise, two sealed nodes would block every
 * eviction, and the hosts of a standby environment could never be replaced.
 *
 * Neither the chart's disruption budget nor the Terraform resource has the field `unhealthyPodEvictionPolicy`.
 *
 * @see https://kubernetes.io/docs/tasks/run-application/configure-pdb/#unhealthy-pod-eviction-policy
 * @example
 * new DisruptionBudget(scope, 'budget', { namespace: 'vault' });
 */
export class DisruptionBudget extends Construct {
  constructor(scope: Construct, id: string, props: Pick<VaultServerProps, 'namespace'>) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    new CustomResources(this, 'Resources', {
      name: 'vault-disruption-budget',
      namespace: props.namespace,
      resources: [
        podDisruptionBudget('vault-server', {
          maxUnavailable: 1,
          unhealthyPodEvictionPolicy: 'AlwaysAllow',
          selector: { matchLabels: podLabels },
        }),
      ],
    });
  }
}

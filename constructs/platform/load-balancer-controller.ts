import { Construct } from 'constructs';
import { z } from 'zod';
import { WorkloadIdentity } from '../cluster/workload-identity';
import {
  accountId,
  eksClusterName,
  namespace,
  oidcProvider,
  region,
  roleName,
  tagKey,
  tagValue,
  text,
} from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';
import { addDependency } from '../terraform/construct-dependencies';
import { locatedChart } from './chart';
import { ChartRelease } from './chart-release';
import type { LoadBalancerControllerProps } from './load-balancer-controller-props';
import { loadBalancerPermissions } from './load-balancer-permissions';

export type { LoadBalancerControllerProps } from './load-balancer-controller-props';

const schema = z.strictObject({
  chart: locatedChart,
  namespace,
  accountId,
  region,
  vpcId: text(/^vpc-[\da-f]{8,17}$/, 'the ID of a VPC. Write it as vpc-0123456789abcdef0.'),
  clusterName: eksClusterName,
  oidcProvider,
  roleName,
  // The chart passes them as `key=value,…` in one flag.
  tags: z
    .record(tagKey, tagValue)
    .refine((tags) => Object.keys(tags).every((key) => !/=|k8s\.aws/.test(key)), {
      error: 'has a tag that the controller does not accept. Use keys without = and without k8s.aws.',
    })
    .refine((tags) => Object.keys(tags).length <= 47, {
      error: 'has more than 47 tags. AWS allows 50, and the controller adds 3.',
    }),
  ingresses: z.boolean().exactOptional(),
} satisfies PropSchemas<LoadBalancerControllerProps>);

/**
 * Label of a namespace in which a pod becomes ready only when its load balancer sends it traffic. That takes minutes. Without it, a rolling
 * replacement could leave the load balancer with new pods only, none of which it serves yet. The controller adds the gate when a pod is
 * created, so a pod that is created while no controller runs has none.
 *
 * @see https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/deploy/pod_readiness_gate/
 */
export const readinessGates = { 'elbv2.k8s.aws/pod-readiness-gate-inject': 'enabled' } as const;

const serviceAccount = 'aws-load-balancer-controller';

/** The AWS Load Balancer Controller. It creates network load balancers for Services, and application load balancers if Ingresses need them. */
export class LoadBalancerController extends Construct {
  constructor(scope: Construct, id: string, props: LoadBalancerControllerProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { namespace, clusterName, region, vpcId } = props;
    const identity = new WorkloadIdentity(this, 'Identity', {
      name: props.roleName,
      namespace,
      serviceAccount,
      method: { irsa: props.oidcProvider },
      policyStatements: loadBalancerPermissions(props),
    });
    const release = new ChartRelease(this, 'Release', {
      chart: props.chart,
      name: 'aws-load-balancer-controller',
      namespace,
      values: {
        // Pods cannot read region and VPC from the instance metadata service.
        clusterName,
        region,
        vpcId,
        replicaCount: 2,
        podDisruptionBudget: { maxUnavailable: 1, unhealthyPodEvictionPolicy: 'AlwaysAllow' },
        serviceAccount: { name: serviceAccount, annotations: { 'eks.amazonaws.com/role-arn': identity.roleArn } },
        defaultTargetType: 'ip',
        defaultTags: props.tags,
        enableShield: false,
        enableWaf: false,
        enableWafv2: false,
        // These webhooks would refuse every Service and Ingress of the cluster while the controller is down.
        enableServiceMutatorWebhook: false,
        webhookConfig: { disableIngressValidation: true },
        createIngressClassResource: false,
        ingressClassParams: { create: false },
        // An Ingress in the group of another one could take over its hostnames.
        disableIngressGroupNameAnnotation: true,
        disableIngressClassAnnotation: true,
        // cert-manager creates the key of the webhooks. A key from the chart would be in its release, which a plan reads.
        enableCertManager: true,
        podSecurityContext: { fsGroup: 65534, seccompProfile: { type: 'RuntimeDefault' } },
        securityContext: {
          allowPrivilegeEscalation: false,
          readOnlyRootFilesystem: true,
          runAsNonRoot: true,
          capabilities: { drop: ['ALL'] },
        },
        resources: { requests: { cpu: '50m', memory: '128Mi' }, limits: { memory: '256Mi' } },
      },
    });
    addDependency(release, identity);
  }
}

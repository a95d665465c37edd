import { ServiceV1 } from '@cdktf/provider-kubernetes/lib/service-v1';
import { Construct } from 'constructs';
import { z } from 'zod';
import { cidr, namespace, tagValue, text } from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';
import { loadBalancerPort, podLabels } from './names';

export interface InternalLoadBalancerProps {
  /** Name of the load balancer in AWS. */
  readonly name: string;
  /** Namespace of Vault. */
  readonly namespace: string;
  /**
   * IDs of the subnets, or values of their tag `Name`, one for each zone. Choose subnets without pods: network policies identify the load balancer by
   * its address, and would let in every pod of its subnet.
   */
  readonly subnetNames: readonly string[];
  /** CIDR blocks of the clients. */
  readonly clientCidrs: readonly string[];
}

const schema = z.strictObject({
  name: text(
    /^(?!internal-)[A-Za-z\d]([A-Za-z\d-]{0,30}[A-Za-z\d])?$/,
    'the name of a load balancer. Use 1 to 32 letters, digits or -, not starting with internal- and without - at its ends.',
  ),
  namespace,
  subnetNames: z
    .array(tagValue)
    .min(1, { error: 'is empty. Name a subnet for each zone.' })
    .refine((names) => new Set(names).size === names.length, { error: 'names a subnet twice. Name each subnet once.' }),
  clientCidrs: z.array(cidr).refine((blocks) => blocks.length > 0 && !blocks.includes('0.0.0.0/0'), {
    error: 'would allow every address. Name the networks of the clients, for example 10.16.0.0/16.',
  }),
} satisfies PropSchemas<InternalLoadBalancerProps>);

/**
 * An internal network load balancer for Vault. TLS ends at Vault, which gets the client's address through the PROXY protocol.
 *
 * It has its own Service, because the chart would create three load balancers: it sets one type for three Services.
 *
 * @example
 * new InternalLoadBalancer(scope, 'load-balancer', {
 *   name: 'prod-vault',
 *   namespace: 'vault',
 *   subnetNames: ['prod-intra-eu-central-1a', 'prod-intra-eu-central-1b'],
 *   clientCidrs: ['10.200.0.0/16'],
 * });
 */
export class InternalLoadBalancer extends Construct {
  constructor(scope: Construct, id: string, props: InternalLoadBalancerProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const annotations = {
      name: props.name,
      scheme: 'internal',
      subnets: props.subnetNames.join(','),
      'nlb-target-type': 'ip',
      'proxy-protocol': '*',
      attributes: 'load_balancing.cross_zone.enabled=true',
      'target-group-attributes': 'preserve_client_ip.enabled=false',
      'healthcheck-protocol': 'https',
      'healthcheck-path': '/v1/sys/health?standbyok=true&perfstandbyok=true',
    };
    new ServiceV1(this, 'Resource', {
      metadata: {
        name: 'vault-load-balancer',
        namespace: props.namespace,
        annotations: Object.fromEntries(
          Object.entries(annotations).map(([key, value]) => [
            `service.beta.kubernetes.io/aws-load-balancer-${key}`,
            value,
          ]),
        ),
      },
      spec: {
        type: 'LoadBalancer',
        loadBalancerClass: 'service.k8s.aws/nlb',
        loadBalancerSourceRanges: [...props.clientCidrs],
        allocateLoadBalancerNodePorts: false,
        selector: podLabels,
        port: [{ name: 'https', port: 8200, targetPort: `${loadBalancerPort}` }],
      },
      waitForLoadBalancer: true,
    });
  }
}

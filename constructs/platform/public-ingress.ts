import { Construct } from 'constructs';
import { z } from 'zod';
import { arn, bucketName, list, namespace } from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';
import { policy } from './admission-policy';
import { CustomResources, defineKind } from './custom-resources';
import { ingressClassParams } from './kinds/ingress-class-params';

export interface PublicIngressProps {
  /** Namespace of the Helm release. */
  readonly namespace: string;
  /** Certificates in AWS Certificate Manager, in the region of the cluster. The load balancers choose one by the name that clients ask for. */
  readonly certificateArns: readonly string[];
  /** Bucket for access logs, with a policy that lets Elastic Load Balancing write. @default - no access logs */
  readonly accessLogBucket?: string;
}

export const certificateArn = arn(
  /acm:[a-z\d-]+:\d{12}:certificate\/[\w-]+/,
  'the ARN of a certificate. Write it as arn:aws:acm:ap-southeast-1:111122223333:certificate/1234abcd-12ab-34cd-56ef-1234567890ab.',
);

const schema = z.strictObject({
  namespace,
  certificateArns: list(certificateArn, 1),
  accessLogBucket: bucketName.exactOptional(),
} satisfies PropSchemas<PublicIngressProps>);

const ingressClass = defineKind(
  'networking.k8s.io/v1',
  'IngressClass',
  z.strictObject({
    controller: z.literal('ingress.k8s.aws/alb'),
    parameters: z.strictObject({ apiGroup: z.string(), kind: z.string(), name: z.string() }),
  }),
);

/** Label of namespaces whose Ingresses can be public. */
export const publicLabel = { 'public-ingress': 'allowed' } as const;

/** Name of the IngressClass. */
const name = 'public';

/**
 * The IngressClass `public`. Each Ingress of it gets an application load balancer of its own, with HTTPS for the internet.
 *
 * An Ingress cannot weaken these settings: for the controller, they take precedence over annotations.
 *
 * @see https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/guide/ingress/ingress_class/
 */
export class PublicIngress extends Construct {
  constructor(scope: Construct, id: string, props: PublicIngressProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { certificateArns, accessLogBucket } = props;
    const attributes = {
      'routing.http.drop_invalid_header_fields.enabled': 'true',
      ...(accessLogBucket && { 'access_logs.s3.enabled': 'true', 'access_logs.s3.bucket': accessLogBucket }),
    };
    new CustomResources(this, 'Resources', {
      name: 'public-ingress',
      namespace: props.namespace,
      resources: [
        ingressClassParams(name, {
          namespaceSelector: { matchLabels: publicLabel },
          scheme: 'internet-facing',
          targetType: 'ip',
          certificateArn: certificateArns,
          // TLS 1.2 and 1.3.
          sslPolicy: 'ELBSecurityPolicy-TLS13-1-2-2021-06',
          sslRedirectPort: '443',
          loadBalancerAttributes: Object.entries(attributes).map(([key, value]) => ({ key, value })),
        }),
        ingressClass(name, {
          controller: 'ingress.k8s.aws/alb',
          parameters: { apiGroup: 'elbv2.k8s.aws', kind: 'IngressClassParams', name },
        }),
      ],
    });
  }
}

/** Without the class, EKS itself creates a public load balancer. Without the scheme, older annotations decide. */
const isInternal =
  "object.spec.?loadBalancerClass.orValue('') == 'service.k8s.aws/nlb' && " +
  "object.metadata.?annotations[?'service.beta.kubernetes.io/aws-load-balancer-scheme'].orValue('') == 'internal'";

/** Refuses every way to publish the Services of a namespace on the internet. */
export function staysPrivate(namespace: string) {
  const rule = (apiGroup: string, resource: string) => ({
    apiGroups: [apiGroup],
    apiVersions: ['v1'],
    operations: ['CREATE', 'UPDATE'] as const,
    resources: [resource],
  });
  return policy(`${namespace}-stays-private`, {
    spec: {
      matchConstraints: { resourceRules: [rule('networking.k8s.io', 'ingresses'), rule('', 'services')] },
      matchConditions: [{ name: 'in-namespace', expression: `object.metadata.namespace == '${namespace}'` }],
      validations: [
        {
          expression: `object.kind != 'Ingress' && (object.spec.?type.orValue('') != 'LoadBalancer' || ${isInternal})`,
          message: `Nothing in ${namespace} can be public. For clients outside the cluster, use vault.loadBalancer of the environment.`,
        },
      ],
    },
  });
}

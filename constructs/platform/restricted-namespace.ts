import { NamespaceV1 } from '@cdktf/provider-kubernetes/lib/namespace-v1';
import { NetworkPolicyV1 } from '@cdktf/provider-kubernetes/lib/network-policy-v1';
import { ResourceQuotaV1 } from '@cdktf/provider-kubernetes/lib/resource-quota-v1';
import { Construct } from 'constructs';
import { z } from 'zod';
import { shown } from '../explain';
import { cidr, list, namespace, text, whole } from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';
import { surroundingsOf } from '../surroundings';

/** Connections with other namespaces, or with addresses outside the cluster. */
export interface Connections {
  /** Names of the other namespaces. @default - none */
  readonly namespaces?: readonly string[];
  /** Address ranges. For a Service, include its own address: network policies apply before that is translated to the address of a pod. @default - none */
  readonly cidrs?: readonly string[];
  /** TCP ports. A Service needs the same port as its pods. */
  readonly ports: readonly number[];
}

export interface RestrictedNamespaceProps {
  /** Name of the namespace. */
  readonly name: string;
  /** Team that is responsible for the namespace. It becomes the label `owner`. */
  readonly owner: string;
  /**
   * Kubernetes minor version, for example `1.35`. Pods are checked against the rules of that version until you raise it, so that an
   * upgrade of the cluster refuses no pod.
   */
  readonly podSecurityVersion: string;
  /** Labels in addition to those of owner and Pod Security. @default - none */
  readonly labels?: Readonly<Record<string, string>>;
  /** Who may connect to its pods. @default - nobody */
  readonly ingress?: readonly Connections[];
  /** What its pods may connect to, in addition to DNS. @default - nothing */
  readonly egress?: readonly Connections[];
  /**
   * Whether its pods may access the host of their nodes, as agents do. The Pod Security level is then `privileged`. The admission policies of the
   * platform must allow it too.
   *
   * @default false
   */
  readonly hostAccess?: boolean;
  /**
   * Limits for all pods together. A quota also allows at most 25 pods for each core, and no Service of the type NodePort or LoadBalancer.
   *
   * @default - no limit
   */
  readonly quota?: {
    /** CPU cores that the pods can request, 1 to 10000. */
    readonly cpu: number;
    /** Memory that the pods can use, 1 to 100000. */
    readonly memoryGiB: number;
  };
}

const labelValue = text(
  /^([A-Za-z\d]([\w.-]{0,61}[A-Za-z\d])?)?$/,
  'the value of a label. Use up to 63 letters, digits or - _ . in it.',
);
const connections = z.array(
  z.strictObject({
    namespaces: list(namespace, 1).exactOptional(),
    cidrs: list(cidr, 1).exactOptional(),
    ports: list(whole(1, 65_535), 1),
  } satisfies PropSchemas<Connections>),
);
const schema = z.strictObject({
  name: namespace.refine((name) => !/^(default|kube-.*)$/.test(name), {
    error: ({ input }) => `${shown(input)} is a namespace of Kubernetes itself. Choose another name.`,
  }),
  owner: labelValue,
  podSecurityVersion: text(/^1\.\d\d$/, 'a minor version of Kubernetes. Write it as 1.35.'),
  labels: z
    .record(
      text(
        /^([a-z\d.-]{1,253}\/)?[A-Za-z\d]([\w.-]{0,61}[A-Za-z\d])?$/,
        'the key of a label. Write it as example.org/team.',
      ),
      labelValue,
    )
    .refine((labels) => !Object.keys(labels).some((key) => key.startsWith('pod-security.kubernetes.io/')), {
      error: 'changes the Pod Security level, which is always restricted here. Remove the label.',
    })
    .exactOptional(),
  ingress: connections.exactOptional(),
  egress: connections.exactOptional(),
  hostAccess: z.boolean().exactOptional(),
  quota: z.strictObject({ cpu: whole(1, 10_000), memoryGiB: whole(1, 100_000) }).exactOptional(),
} satisfies PropSchemas<RestrictedNamespaceProps>);

export const podsPerCore = 25;
/** `count/pods` would include pods that have ended. */
const withMetrics = ['pods', 'count/cronjobs.batch', 'count/poddisruptionbudgets.policy'];

const dns = {
  to: [
    {
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' } },
      podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } },
    },
  ],
  ports: ['UDP', 'TCP'].map((protocol) => ({ port: '53', protocol })),
};

/**
 * A namespace that admits only pods of the Pod Security level `restricted`, and only the given connections. Terraform refuses to delete it,
 * because that would delete everything in it.
 *
 * @see https://kubernetes.io/docs/concepts/security/pod-security-standards/
 * @example
 * new RestrictedNamespace(scope, 'reports', { name: 'reports', owner: 'data-team', podSecurityVersion: '1.35' });
 */
export class RestrictedNamespace extends Construct {
  constructor(scope: Construct, id: string, props: RestrictedNamespaceProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { name, owner, podSecurityVersion, ingress = [], egress = [], quota } = props;
    const labels = ['enforce', 'audit', 'warn'].flatMap((mode) => [
      [`pod-security.kubernetes.io/${mode}`, props.hostAccess ? 'privileged' : 'restricted'],
      [`pod-security.kubernetes.io/${mode}-version`, `v${podSecurityVersion}`],
    ]);
    const own = surroundingsOf(this).cluster?.ownLabels;
    const created = new NamespaceV1(this, 'Resource', {
      metadata: { name, labels: { owner, ...Object.fromEntries(labels), ...props.labels, ...own } },
      lifecycle: { preventDestroy: true },
    });
    new NetworkPolicyV1(this, 'Connections', {
      metadata: { name: 'connections', namespace: name },
      spec: {
        podSelector: {},
        policyTypes: ['Ingress', 'Egress'],
        ingress: ingress.map((one) => ({ from: peers(one), ports: tcp(one) })),
        egress: [dns, ...egress.map((one) => ({ to: peers(one), ports: tcp(one) }))],
      },
      dependsOn: [created],
    });
    if (!quota) return;
    const memory = `${quota.memoryGiB}Gi`;
    new ResourceQuotaV1(this, 'Quota', {
      metadata: { name: 'quota', namespace: name },
      spec: {
        hard: {
          'requests.cpu': `${quota.cpu}`,
          'requests.memory': memory,
          'limits.memory': memory,
          // Each has metrics, and Prometheus ignores kube-state-metrics if it has too many.
          ...Object.fromEntries(withMetrics.map((kind) => [kind, `${podsPerCore * quota.cpu}`])),
          // They would publish a pod without the TLS of an Ingress.
          'services.loadbalancers': '0',
          'services.nodeports': '0',
        },
      },
      dependsOn: [created],
    });
  }
}

function peers({ namespaces = [], cidrs = [] }: Connections) {
  return [
    ...namespaces.map((name) => ({ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } } })),
    ...cidrs.map((cidr) => ({ ipBlock: { cidr } })),
  ];
}

function tcp({ ports }: Connections) {
  return ports.map((port) => ({ port: `${port}`, protocol: 'TCP' }));
}

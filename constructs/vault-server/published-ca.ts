import { ConfigMapV1 } from '@cdktf/provider-kubernetes/lib/config-map-v1';
import { CronJobV1 } from '@cdktf/provider-kubernetes/lib/cron-job-v1';
import { RoleBindingV1 } from '@cdktf/provider-kubernetes/lib/role-binding-v1';
import { RoleV1 } from '@cdktf/provider-kubernetes/lib/role-v1';
import { ServiceAccountV1 } from '@cdktf/provider-kubernetes/lib/service-account-v1';
import { Construct } from 'constructs';
import { z } from 'zod';
import { image, namespace } from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';
import { caSource, jobContainerSecurity, jobPod } from './job-pod';

export interface PublishedCaProps {
  /** Namespace of Vault. */
  readonly namespace: string;
  /** Image that contains `/bin/kubectl`. It needs no shell. */
  readonly kubectlImage: string;
  /** Other namespaces that get the ConfigMap, for clients that connect to Vault. @default - none */
  readonly clientNamespaces?: readonly string[];
}

const schema = z.strictObject({
  namespace,
  kubectlImage: image,
  clientNamespaces: z.array(namespace).exactOptional(),
} satisfies PropSchemas<PublishedCaProps>);

/** Labels of the pods that publish the CA. */
export const publisherLabels = { 'app.kubernetes.io/name': 'vault-ca-publisher' } as const;

export const publishedCaName = 'vault-ca';
const publisher = 'vault-ca-publisher';

/**
 * The certificate of Vault's CA as `ca.crt` in the ConfigMap `vault-ca`. A job in the cluster keeps it up to date, also in the namespaces of
 * clients.
 *
 * @see docs/decisions/published-ca.md
 * @example
 * new PublishedCa(scope, 'ca', { namespace: 'vault', kubectlImage: 'registry.k8s.io/kubectl:v1.35.0' });
 */
export class PublishedCa extends Construct {
  constructor(scope: Construct, id: string, props: PublishedCaProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { namespace, clientNamespaces = [] } = props;
    const published = new ConfigMapV1(this, 'Resource', {
      metadata: { name: publishedCaName, namespace },
      lifecycle: { ignoreChanges: ['data'] },
    });
    const account = new ServiceAccountV1(this, 'ServiceAccount', {
      metadata: { name: publisher, namespace },
      automountServiceAccountToken: false,
    });
    const permissions = [
      this.allow(this, namespace, namespace, 'get', 'patch'),
      ...clientNamespaces.map((client) =>
        this.allow(new Construct(this, client), client, namespace, 'get', 'create', 'patch'),
      ),
    ];
    const kustomization = new ConfigMapV1(this, 'Kustomization', {
      metadata: { name: publisher, namespace },
      data: {
        'kustomization.yaml': JSON.stringify({
          configMapGenerator: [namespace, ...clientNamespaces].map((one) => ({
            name: publishedCaName,
            namespace: one,
            files: ['ca.crt'],
          })),
          // cert-manager reads CAs from Secrets only.
          secretGenerator: clientNamespaces.map((one) => ({
            name: publishedCaName,
            namespace: one,
            files: ['ca.crt'],
          })),
          generatorOptions: { disableNameSuffixHash: true },
        }),
      },
    });
    new CronJobV1(this, 'Job', {
      ...job(props),
      dependsOn: [published, account, ...permissions, kustomization],
    });
  }

  /** Lets the publisher write the ConfigMap of one namespace. */
  private allow(scope: Construct, namespace: string, publisherNamespace: string, ...verbs: string[]) {
    const metadata = { name: publisher, namespace };
    const resources = namespace === publisherNamespace ? ['configmaps'] : ['configmaps', 'secrets'];
    const role = new RoleV1(scope, 'Role', {
      metadata,
      rule: [{ apiGroups: [''], resources, resourceNames: [publishedCaName], verbs }],
    });
    return new RoleBindingV1(scope, 'RoleBinding', {
      metadata,
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: publisher },
      subject: [{ kind: 'ServiceAccount', name: publisher, namespace: publisherNamespace }],
      dependsOn: [role],
    });
  }
}

/** One call of kubectl. */
function job({ namespace, kubectlImage }: PublishedCaProps) {
  return {
    metadata: { name: publisher, namespace },
    spec: {
      schedule: '*/10 * * * *',
      concurrencyPolicy: 'Forbid',
      successfulJobsHistoryLimit: 1,
      failedJobsHistoryLimit: 1,
      jobTemplate: {
        metadata: {},
        spec: {
          backoffLimit: 1,
          activeDeadlineSeconds: 120,
          template: {
            metadata: { labels: publisherLabels },
            spec: {
              serviceAccountName: publisher,
              automountServiceAccountToken: true,
              ...jobPod,
              container: [
                {
                  name: 'kubectl',
                  image: kubectlImage,
                  command: ['/bin/kubectl', 'apply', '--server-side', '--force-conflicts', '--kustomize', '/publish'],
                  securityContext: jobContainerSecurity,
                  resources: { requests: { cpu: '10m', memory: '64Mi' }, limits: { memory: '128Mi' } },
                  volumeMount: [{ name: 'publish', mountPath: '/publish', readOnly: true }],
                },
              ],
              volume: [{ name: 'publish', projected: [{ sources: [{ configMap: [{ name: publisher }] }, caSource] }] }],
            },
          },
        },
      },
    },
  };
}

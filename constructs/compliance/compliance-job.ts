import { ConfigMapV1 } from '@cdktf/provider-kubernetes/lib/config-map-v1';
import { CronJobV1 } from '@cdktf/provider-kubernetes/lib/cron-job-v1';
import { ServiceAccountV1 } from '@cdktf/provider-kubernetes/lib/service-account-v1';
import { Lazy } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { image, namespace } from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';
import { escaped } from '../terraform/templates';
import { caSource, jobContainerSecurity, jobPod, tokenSource } from '../vault-server/job-pod';
import { releaseName } from '../vault-server/names';
import { clientLabel } from '../vault-server/network-policies';

export interface ComplianceJobProps {
  /** Namespace of Vault. */
  readonly namespace: string;
  /** Image with Node.js. */
  readonly image: string;
  /** Contents of the program's files, by name. It starts with `job.js`. */
  readonly files: Readonly<Record<string, string>>;
}

const schema = z.strictObject({
  namespace,
  image,
  files: z.object({ 'job.js': z.string() }).catchall(z.string()),
} satisfies PropSchemas<ComplianceJobProps>);

/** Name of the job, of its service account, and of its role in Vault (policies/compliance.ts). */
export const complianceJobName = 'compliance-check';

/** A CronJob that compares Vault with the program every night. It has no permissions in Kubernetes or AWS, and connects to Vault only. */
export class ComplianceJob extends Construct {
  constructor(scope: Construct, id: string, props: ComplianceJobProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const metadata = { name: complianceJobName, namespace: props.namespace };
    const account = new ServiceAccountV1(this, 'ServiceAccount', { metadata, automountServiceAccountToken: false });
    // In code, `$${` and `${var.…}` are text too. The tokens keep it from being escaped again.
    const data = Object.entries(props.files).map(([name, text]) => [
      name,
      Lazy.stringValue({ produce: () => escaped(text) }),
    ]);
    const files = new ConfigMapV1(this, 'Files', { metadata, data: Object.fromEntries(data) });
    new CronJobV1(this, 'Resource', {
      metadata,
      spec: {
        schedule: '0 2 * * *',
        timezone: 'Etc/UTC',
        concurrencyPolicy: 'Forbid',
        startingDeadlineSeconds: 3600,
        successfulJobsHistoryLimit: 7,
        failedJobsHistoryLimit: 7,
        jobTemplate: {
          metadata: {},
          spec: {
            // Vault can be without a leader for a moment.
            backoffLimit: 1,
            activeDeadlineSeconds: 600,
            template: {
              metadata: { labels: { 'app.kubernetes.io/name': complianceJobName, ...clientLabel } },
              spec: podSpec(props),
            },
          },
        },
      },
      dependsOn: [account, files],
    });
  }
}

function podSpec({ namespace, image }: ComplianceJobProps) {
  const folder = '/compliance';
  const env = {
    VAULT_ADDR: `https://${releaseName}-active.${namespace}.svc:8200`,
    VAULT_ROLE: complianceJobName,
    TOKEN_FILE: `${folder}/token`,
    NODE_EXTRA_CA_CERTS: `${folder}/ca.crt`,
  };
  return {
    ...jobPod,
    serviceAccountName: complianceJobName,
    automountServiceAccountToken: false,
    container: [
      {
        name: 'check',
        image,
        command: ['node', `${folder}/job.js`],
        env: Object.entries(env).map(([name, value]) => ({ name, value })),
        securityContext: jobContainerSecurity,
        resources: { requests: { cpu: '10m', memory: '128Mi' }, limits: { memory: '256Mi' } },
        volumeMount: [{ name: 'files', mountPath: folder, readOnly: true }],
      },
    ],
    volume: [
      {
        name: 'files',
        projected: [{ sources: [{ configMap: [{ name: complianceJobName }] }, tokenSource, caSource] }],
      },
    ],
  };
}

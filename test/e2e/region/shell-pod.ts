import { images } from '../../../config/versions';
import { vaultUser } from '../../../constructs/vault-server/names';
import type { Region } from '../../../region/region';
import type { Labels } from './allowed-connections';

/** Labels that the admission rules require of a namespace. */
export const requiredLabels = { owner: 'e2e', 'pod-security.kubernetes.io/enforce': 'baseline' };

/** Specification of a pod with a shell. It passes all admission rules. */
function shellPod(script: string, image = `${images.vault.repository}:${images.vault.tag}`) {
  return {
    terminationGracePeriodSeconds: 0,
    securityContext: {
      runAsNonRoot: true,
      runAsUser: vaultUser,
      seccompProfile: { type: 'RuntimeDefault' },
      // Any user can listen on port 53.
      sysctls: [{ name: 'net.ipv4.ip_unprivileged_port_start', value: '0' }],
    },
    containers: [
      {
        name: 'vault',
        image,
        command: ['sh', '-c', script],
        securityContext: {
          allowPrivilegeEscalation: false,
          readOnlyRootFilesystem: true,
          capabilities: { drop: ['ALL'] },
        },
        resources: { requests: { cpu: '10m', memory: '64Mi' }, limits: { memory: '256Mi' } },
        volumeMounts: [
          { name: 'vault', mountPath: '/run/vault' },
          { name: 'tmp', mountPath: '/tmp' },
        ],
      },
    ],
    // A token with which the pod can log in to Vault.
    volumes: [
      { name: 'vault', projected: { sources: [{ serviceAccountToken: { path: 'token', audience: 'vault' } }] } },
      { name: 'tmp', emptyDir: {} },
    ],
  };
}

export interface ShellPod {
  readonly name: string;
  readonly namespace: string;
  readonly labels: Labels;
  /** Script that the pod runs. @default - it waits */
  readonly script?: string;
  /** @default - Vault's image */
  readonly image?: string;
}

/** Starts a pod. @returns its address */
export async function startShellPod(
  region: Region,
  { name, namespace, labels, image, script = 'sleep infinity' }: ShellPod,
): Promise<string> {
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace, labels }, spec: shellPod(script, image) };
  await region.kubectl(['apply', '-f', '-'], JSON.stringify(pod));
  const inNamespace = ['--namespace', namespace, `pod/${name}`];
  await region.kubectl(['wait', ...inNamespace, '--for=condition=Ready', '--timeout=5m']);
  return region.kubectl(['get', ...inNamespace, '--output=jsonpath={.status.podIP}']);
}

export interface Application {
  /** Name of its Deployment and of its service account. */
  readonly name: string;
  readonly namespace: string;
  /** ARN of its IAM role. @default - none */
  readonly roleArn?: string;
}

/** Deploys an application that does nothing, under the names of a tenant. */
export async function deployApplication(region: Region, { name, namespace, roleArn }: Application): Promise<void> {
  const v1 = { apiVersion: 'v1' };
  const labels = { app: name };
  const annotations = { ...(roleArn && { 'eks.amazonaws.com/role-arn': roleArn }) };
  const template = { metadata: { labels }, spec: { ...shellPod('sleep infinity'), serviceAccountName: name } };
  const items = [
    { ...v1, kind: 'Namespace', metadata: { name: namespace, labels: { ...requiredLabels, 'vault-client': 'true' } } },
    { ...v1, kind: 'ServiceAccount', metadata: { name, namespace, annotations } },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name, namespace },
      spec: { selector: { matchLabels: labels }, template },
    },
  ];
  await region.kubectl(['apply', '-f', '-'], JSON.stringify({ ...v1, kind: 'List', items }));
  await region.kubectl(['rollout', 'status', '--namespace', namespace, `deployment/${name}`, '--timeout=5m']);
}

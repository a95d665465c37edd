import { z } from 'zod';
import { text } from '../formats';

/** Name of the Helm release, and therefore of the StatefulSet, its main Service and its service account. */
export const releaseName = 'vault';

/** Labels that the chart gives to the pods of Vault. */
export const podLabels = {
  'app.kubernetes.io/name': 'vault',
  'app.kubernetes.io/instance': releaseName,
  component: 'server',
} as const;

/** User ID of `vault` in the official image. Pods must name it, because Kubernetes cannot check a name for `runAsNonRoot`. */
export const vaultUser = 100;

/** Folders in the container of Vault. */
export const folders = { data: '/vault/data', tls: '/vault/tls', restore: '/vault/restore' } as const;

/** Port for the load balancer. Pods of the cluster use port 8200, which also serves metrics without a token. */
export const loadBalancerPort = 8210;

/** Number of Vault nodes: odd, so that no node is useless in a vote. */
export const nodeCount = z.literal([3, 5]);

/** Name of a Vault cluster. The common name of its CA contains it, and has at most 64 characters. */
export const vaultClusterName = text(
  /^[\w .-]{1,58}$/,
  'a name for a Vault cluster. Use 1 to 58 letters, digits, spaces or - _ . in it.',
);

/** Names of the pods of Vault. They are also the Raft node IDs. */
export function podNames(nodes: number): readonly string[] {
  return Array.from({ length: nodes }, (_, ordinal) => `${releaseName}-${ordinal}`);
}

/** DNS name of a pod under the headless Service, which also resolves pods that are not ready. */
export function podHost(pod: string): string {
  return `${pod}.${releaseName}-internal`;
}

/**
 * Every name and address that clients use for Vault's listener: its Services, each pod (nodes join each other, and operators connect to a
 * single one), the pod itself, and the load balancer.
 *
 * @param hostname Name of the load balancer. @default - there is none
 */
export function listenerNames(namespace: string, nodes: number, hostname?: string) {
  const services = ['', '-active', '-standby', '-internal'].map((suffix) => `${releaseName}${suffix}`);
  const hosts = [...services, ...podNames(nodes).map(podHost)];
  const suffixes = ['', `.${namespace}`, `.${namespace}.svc`, `.${namespace}.svc.cluster.local`];
  return {
    dnsNames: [
      'localhost',
      ...hosts.flatMap((host) => suffixes.map((suffix) => host + suffix)),
      ...(hostname ? [hostname] : []),
    ],
    ipAddresses: ['127.0.0.1'],
  };
}

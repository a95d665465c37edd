import type { Block } from '../../synth/terraform-json';

/** Folder of images that the examples take for approved. */
export const approvedFolder = 'docker.io/hashicorp';

const resources = { requests: { cpu: '10m', memory: '64Mi' }, limits: { memory: '64Mi' } };
const securityContext = {
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  runAsNonRoot: true,
  capabilities: { drop: ['ALL'] },
  seccompProfile: { type: 'RuntimeDefault' },
};
const container = {
  name: 'app',
  image: `${approvedFolder}/vault@sha256:${'ab'.repeat(32)}`,
  resources,
  securityContext,
};

const pod = (name: string, spec: Block = {}, more: Block = {}): Block => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'shop' },
  spec: { automountServiceAccountToken: false, containers: [{ ...container, ...more }], ...spec },
});
const secured = (name: string, setting: Block) =>
  pod(name, {}, { securityContext: { ...securityContext, ...setting } });
const namespace = (name: string, labels: Block): Block => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name, labels },
});
const from = (name: string, image: string) => pod(name, {}, { image });
const mounting = (name: string, reference: string) => pod(name, { volumes: [{ name: 'model', image: { reference } }] });
const service = (name: string, spec: Block = {}): Block => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name, namespace: 'shop' },
  spec: { selector: { app: 'shop' }, ports: [{ port: 443 }], ...spec },
});
const { allowPrivilegeEscalation: _, ...escalating } = securityContext;

/** Objects that one rule refuses, by its kind. */
export const refusedObjects: Readonly<Record<string, readonly Block[]>> = {
  K8sRequiredResources: [
    pod('without-memory-limit', {}, { resources: { requests: resources.requests } }),
    pod('without-requests', {}, { resources: { limits: resources.limits } }),
    pod('with-zeros', {}, { resources: { requests: { cpu: '0', memory: '0' }, limits: { memory: '0' } } }),
    pod('first-without-limit', { initContainers: [{ ...container, name: 'first', resources: {} }] }),
  ],
  K8sPSPPrivilegedContainer: [secured('privileged', { privileged: true })],
  K8sPSPAllowPrivilegeEscalationContainer: [pod('escalating', {}, { securityContext: escalating })],
  K8sPSPCapabilities: [
    secured('with-capability', { capabilities: { drop: ['ALL'], add: ['NET_RAW'] } }),
    secured('with-default-capabilities', { capabilities: {} }),
  ],
  K8sPSPSeccompV2: [secured('unconfined', { seccompProfile: { type: 'Unconfined' } })],
  K8sPSPAllowedUsers: [secured('root', { runAsNonRoot: false })],
  K8sPSPReadOnlyRootFilesystem: [secured('writable-root', { readOnlyRootFilesystem: false })],
  K8sPSPHostNamespace: [pod('host-processes', { hostPID: true }), pod('host-memory', { hostIPC: true })],
  K8sPSPHostFilesystem: [pod('host-path', { volumes: [{ name: 'root', hostPath: { path: '/' } }] })],
  K8sPSPHostNetworkingPorts: [
    pod('host-network', { hostNetwork: true }),
    pod('host-port', {}, { ports: [{ containerPort: 80, hostPort: 80 }] }),
  ],
  K8sAllowedReposv2: [
    from('unlisted-registry', `quay.io/somebody/app@sha256:${'ab'.repeat(32)}`),
    from('look-alike-registry', `${approvedFolder}.evil.example/vault@sha256:${'ab'.repeat(32)}`),
    from('without-registry', `hashicorp/vault@sha256:${'ab'.repeat(32)}`),
    mounting('volume-of-unlisted-registry', `quay.io/somebody/model@sha256:${'ab'.repeat(32)}`),
  ],
  K8sExternalIPs: [service('capturing', { externalIPs: ['203.0.113.7'] })],
  K8sRequiredLabels: [
    namespace('without-owner', { 'pod-security.kubernetes.io/enforce': 'restricted' }),
    namespace('without-pod-security', { owner: 'shop' }),
  ],
  K8sImageDigests: [
    from('with-tag', `${approvedFolder}/vault:2.0.4`),
    mounting('volume-with-tag', `${approvedFolder}/model:1`),
  ],
  K8sPSPAutomountServiceAccountTokenPod: [pod('with-token', { automountServiceAccountToken: true })],
};

/** Objects that no rule refuses. */
export const admittedObjects: readonly Block[] = [
  pod('compliant'),
  pod('with-first-container', { initContainers: [{ ...container, name: 'first' }] }),
  pod('with-own-account', { serviceAccountName: 'app', automountServiceAccountToken: true }),
  pod('with-settings-of-pod', {
    securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
    containers: [
      {
        ...container,
        securityContext: {
          allowPrivilegeEscalation: false,
          readOnlyRootFilesystem: true,
          capabilities: { drop: ['ALL'] },
        },
      },
    ],
  }),
  mounting('with-image-volume', `${approvedFolder}/model@sha256:${'ab'.repeat(32)}`),
  service('with-load-balancer', { type: 'LoadBalancer' }),
  namespace('shop', { owner: 'shop', 'pod-security.kubernetes.io/enforce': 'restricted' }),
];

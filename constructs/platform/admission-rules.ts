/** How Gatekeeper answers an object that breaks a rule: it counts, it also warns the client, or it refuses. */
export const enforcements = ['dryrun', 'warn', 'deny'] as const;
export type Enforcement = (typeof enforcements)[number];

/** What must be true of every pod, namespace or Service. */
export interface AdmissionRule {
  /** Kind of its constraint. Those of Gatekeeper's library with the same name check the same. */
  readonly kind: string;
  /** Kind of the objects that it checks. @default 'Pod' */
  readonly object?: 'Namespace' | 'Service';
  /** CEL expression that is true for each container `c` of an object that is admitted, or for the object. */
  readonly admits: string;
  /** Containers for which the expression is evaluated. An image volume also has a name and an image. @default - it is about the object */
  readonly containers?: 'all' | 'all and image volumes' | 'except ephemeral';
  /** What to do about a refusal. */
  readonly fix: string;
  /** The most that happens to an object that breaks the rule. @default 'deny' */
  readonly atMost?: Enforcement;
}

/** The setting of a container, or else that of its pod. */
const inherited = (field: string, otherwise: string) =>
  `c.?securityContext.?${field}.orValue(object.spec.?securityContext.?${field}.orValue(${otherwise}))`;

export const admissionRules: readonly AdmissionRule[] = [
  {
    kind: 'K8sRequiredResources',
    containers: 'except ephemeral',
    // For Kubernetes, zero means no limit, and uses no quota.
    admits: ['limits.?memory', 'requests.?cpu', 'requests.?memory']
      .map((field) => `string(c.?resources.?${field}.orValue('0')) != '0'`)
      .join(' && '),
    fix: 'Set resources.requests.cpu, resources.requests.memory and resources.limits.memory.',
  },
  {
    kind: 'K8sPSPPrivilegedContainer',
    containers: 'all',
    admits: '!c.?securityContext.?privileged.orValue(false)',
    fix: 'Remove securityContext.privileged.',
  },
  {
    kind: 'K8sPSPAllowPrivilegeEscalationContainer',
    containers: 'all',
    admits: '!c.?securityContext.?allowPrivilegeEscalation.orValue(true)',
    fix: 'Set securityContext.allowPrivilegeEscalation to false.',
  },
  {
    kind: 'K8sPSPCapabilities',
    containers: 'all',
    admits:
      "'ALL' in c.?securityContext.?capabilities.?drop.orValue([]) && size(c.?securityContext.?capabilities.?add.orValue([])) == 0",
    fix: 'Set securityContext.capabilities.drop to [ALL], and add none.',
  },
  {
    kind: 'K8sPSPSeccompV2',
    containers: 'all',
    admits: `${inherited('seccompProfile.?type', "''")} == 'RuntimeDefault'`,
    fix: 'Set securityContext.seccompProfile.type to RuntimeDefault.',
  },
  {
    kind: 'K8sPSPAllowedUsers',
    containers: 'all',
    admits: inherited('runAsNonRoot', 'false'),
    fix: 'Set securityContext.runAsNonRoot to true.',
  },
  {
    kind: 'K8sPSPReadOnlyRootFilesystem',
    containers: 'except ephemeral',
    admits: 'c.?securityContext.?readOnlyRootFilesystem.orValue(false)',
    fix: 'Set securityContext.readOnlyRootFilesystem to true, and mount an emptyDir where it writes.',
  },
  {
    kind: 'K8sPSPHostNamespace',
    admits: '!object.spec.?hostPID.orValue(false) && !object.spec.?hostIPC.orValue(false)',
    fix: 'Remove hostPID and hostIPC.',
  },
  {
    kind: 'K8sPSPHostFilesystem',
    admits: 'object.spec.?volumes.orValue([]).all(v, !has(v.hostPath))',
    fix: 'Use a persistentVolumeClaim or an emptyDir instead of a hostPath.',
  },
  {
    kind: 'K8sPSPHostNetworkingPorts',
    admits:
      '!object.spec.?hostNetwork.orValue(false) && object.spec.containers.all(c, c.?ports.orValue([]).all(p, p.?hostPort.orValue(0) == 0))',
    fix: 'Remove hostNetwork and hostPort, and use a Service.',
  },
  {
    kind: 'K8sAllowedReposv2',
    containers: 'all and image volumes',
    // Every entry ends in /*, so that a registry whose name only starts like an approved one does not match.
    admits: 'variables.params.allowedImages.exists(i, c.image.startsWith(i.substring(0, size(i) - 1)))',
    fix: 'Use an image of an approved registry, with its full name. To approve another one, add it to admission.registries.',
  },
  {
    // A Service gets the traffic of the whole cluster to its external IPs, whoever owns them (CVE-2020-8554).
    kind: 'K8sExternalIPs',
    object: 'Service',
    admits: 'size(object.spec.?externalIPs.orValue([])) == 0',
    fix: 'Remove externalIPs, and use an Ingress.',
  },
  {
    kind: 'K8sRequiredLabels',
    object: 'Namespace',
    admits: "['owner', 'pod-security.kubernetes.io/enforce'].all(l, l in object.metadata.?labels.orValue({}))",
    fix: 'Label the namespace with owner and pod-security.kubernetes.io/enforce.',
  },
  {
    // Images of charts have tags, which their publishers may move.
    kind: 'K8sImageDigests',
    containers: 'all and image volumes',
    admits: "c.image.contains('@sha256:')",
    fix: 'Add the digest of the image to its name.',
    atMost: 'dryrun',
  },
  {
    // Programs that call the API have a service account of their own.
    kind: 'K8sPSPAutomountServiceAccountTokenPod',
    admits:
      "!object.spec.?automountServiceAccountToken.orValue(true) || object.spec.?serviceAccountName.orValue('default') != 'default'",
    fix: 'Set automountServiceAccountToken to false, or create a service account for this program.',
    atMost: 'warn',
  },
];

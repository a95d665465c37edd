import { Construct } from 'constructs';
import { z } from 'zod';
import { dnsLabel, image, secretSuffix, variableName, whole } from '../formats';
import { defineKind } from '../platform/custom-resources';
import { checkProps, instanceOf, newId, type PropSchemas } from '../props';
import { vaultOf } from '../surroundings';
import { checkArgument } from '../vault/arguments';
import { Workload } from '../vault/workload';
import { csiVolume } from './csi';
import { addResources, Delivery } from './delivery';
import { serviceAccount } from './external-secrets';
import { agentAnnotations, agentContainer, agentVolumes, folderOf, jsonMount, loginSources } from './vault-agent';

export interface DeploymentProps {
  /** Name of the image, with its registry and tag. Its `USER` must be a number other than 0. */
  readonly image: string;
  /** Port for HTTP requests, 1024 to 65535. A pod gets requests while it answers `GET /ready` with 200. */
  readonly port: number;
  /** Program to run, with its arguments. @default - the entry point of the image */
  readonly command?: readonly [string, ...string[]];
  /**
   * Environment variables. They cannot contain secrets. A variable with a name such as `DB_PASSWORD` can only be `true`, `false`, `0`, `1`, a file in
   * `/run/secrets`, or an absolute path in lower case.
   *
   * @default - none
   */
  readonly env?: Readonly<Record<string, string>>;
  /** Image of Vault, which deliveries `by: 'agent'` need. A tenant has it in `applications.agentImage` of its props. @default - none */
  readonly agentImage?: string;
  /**
   * Whether the application logs in to Vault itself. It gets `token` and `ca.crt` in the folder `/run/vault`, and the variables `VAULT_ADDR`,
   * `VAULT_AUTH_MOUNT` and `VAULT_ROLE`.
   *
   * @default false
   */
  readonly callsVault?: boolean;
  /** Number of pods, 1 to 100. @default 2 */
  readonly replicas?: number;
  /** CPU that each pod requests, in thousandths of a core. @default 100 */
  readonly cpuMillis?: number;
  /** Memory that each pod requests, and its limit. At least 16. @default 256 */
  readonly memoryMiB?: number;
}

/** A random value in Base64 can also begin with a slash, but has capitals. */
const noSecret = /^(true|false|[01]|\/run\/secrets\/[\w./-]+|(\/[a-z\d._-]+){2,})$/;

const schema = z.strictObject({
  image,
  port: whole(1024, 65_535),
  command: z.tuple([z.string()], z.string()).exactOptional(),
  env: z
    .record(variableName, z.string())
    .superRefine((env, { addIssue }) => {
      const message = 'would be visible in code, plans and state. Deliver the secret with env.';
      for (const [name, value] of Object.entries(env)) {
        if (secretSuffix.test(name) && !noSecret.test(value)) addIssue({ code: 'custom', path: [name], message });
      }
    })
    .exactOptional(),
  agentImage: image.exactOptional(),
  callsVault: z.boolean().exactOptional(),
  replicas: whole(1, 100).exactOptional(),
  cpuMillis: whole(1, 64_000).exactOptional(),
  memoryMiB: whole(16, 262_144).exactOptional(),
} satisfies PropSchemas<DeploymentProps>);

/** Kubernetes checks these kinds itself. */
const builtIn = z.looseObject({});
const service = defineKind('v1', 'Service', builtIn);
const deployment = defineKind('apps/v1', 'Deployment', builtIn);
const disruptionBudget = defineKind('policy/v1', 'PodDisruptionBudget', builtIn);

/** Group of all processes that can read the secrets. */
const GROUP = 1000;

/**
 * Runs a workload in the cluster, behind a Service. The Deployment and the Service are named by the workload's `deployment`. Delivered values are
 * files: `/run/secrets/<name of the delivery>/<field>`.
 *
 * @example
 * new Deployment(workload, { image: 'registry.example.org/checkout:1.0.0', port: 8080 });
 */
export class Deployment extends Construct {
  readonly callsVault: boolean;
  readonly replicas: number;
  private readonly template: ReturnType<typeof templateOf>;

  constructor(
    readonly workload: Workload,
    props: DeploymentProps,
  ) {
    checkArgument('Deployment', 'workload', instanceOf(Workload, 'a Workload'), workload);
    super(workload, newId(workload, 'Deployment'));
    checkProps(this, schema, props);
    this.callsVault = props.callsVault ?? false;
    this.replicas = props.replicas ?? 2;
    const byAgent = () => deliveriesTo(workload).some(({ by }) => by === 'agent');
    this.node.addValidation({
      validate: () =>
        byAgent() && !props.agentImage ? ['agentImage: is missing. The Vault Agent needs the image of Vault.'] : [],
    });
    const { deployment: name, namespace, serviceAccount: account } = workload;
    checkArgument(workload.node.path, 'deployment', dnsLabel, name);
    const labels = { app: name };
    const selector = { matchLabels: labels };
    const template = templateOf(workload, props, labels);
    this.template = template;
    this.node.addValidation({
      validate: () =>
        template.spec.containers[0]!.env.map(({ name }) => name)
          .filter((name, index, all) => all.indexOf(name) < index)
          .map((name) => `env: ${name} is set twice. Rename one of them.`),
    });
    addResources(
      workload,
      serviceAccount(account, {}).in(namespace),
      deployment(name, {
        replicas: this.replicas,
        selector,
        // A new pod replaces an old one only when it is ready.
        strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
        template,
      }).in(namespace),
      service(name, { selector: labels, ports: [{ port: props.port }] }).in(namespace),
      disruptionBudget(name, { selector, maxUnavailable: 1, unhealthyPodEvictionPolicy: 'AlwaysAllow' }).in(namespace),
    );
  }

  /** Containers of each pod, with the deliveries so far. */
  get containers() {
    const { containers, initContainers } = this.template.spec;
    return [...containers, ...initContainers];
  }
}

function deliveriesTo({ node }: Workload): readonly Delivery[] {
  return node.children.filter((child) => child instanceof Delivery);
}

/** Template of the pods. Deliveries can follow later, so what depends on them is computed at synth. */
function templateOf(workload: Workload, props: DeploymentProps, labels: Readonly<Record<string, string>>) {
  const { image, port, command, env = {}, agentImage, callsVault = false, cpuMillis = 100, memoryMiB = 256 } = props;
  const deliveries = () => deliveriesTo(workload);
  const byAgent = () => deliveries().filter(({ by }) => by === 'agent');
  const container = {
    name: 'app',
    image,
    ...(command && { command }),
    get env() {
      const { address, namespace } = vaultOf(workload);
      const login = {
        VAULT_ADDR: address,
        ...(namespace && { VAULT_NAMESPACE: namespace }),
        VAULT_AUTH_MOUNT: workload.login.mount,
        VAULT_ROLE: workload.login.role,
      };
      return [
        ...Object.entries({ ...(callsVault && login), ...env }).map(([name, value]) => ({ name, value })),
        ...deliveries().flatMap(({ env, secret }) =>
          Object.entries(env).map(([name, key]) => ({ name, valueFrom: { secretKeyRef: { name: secret, key } } })),
        ),
      ];
    },
    ports: [{ containerPort: port }],
    readinessProbe: { httpGet: { path: '/ready', port }, periodSeconds: 5, timeoutSeconds: 5 },
    // Requests arrive until all nodes know that the pod ends.
    lifecycle: { preStop: { sleep: { seconds: 5 } } },
    resources: {
      requests: { cpu: `${cpuMillis}m`, memory: `${memoryMiB}Mi` },
      limits: { memory: `${memoryMiB}Mi` },
    },
    securityContext: hardened,
    get volumeMounts() {
      const secrets = deliveries().map((delivery) => ({
        name: delivery.secret,
        mountPath: folderOf(delivery),
        readOnly: true,
      }));
      const login = { name: 'vault', mountPath: '/run/vault', readOnly: true };
      const json = byAgent().length > 0 ? [{ ...jsonMount, readOnly: true }] : [];
      return [{ name: 'tmp', mountPath: '/tmp' }, ...(callsVault ? [login] : []), ...json, ...secrets];
    },
  };
  return {
    metadata: {
      labels,
      get annotations() {
        return agentAnnotations(workload, byAgent());
      },
    },
    spec: {
      serviceAccountName: workload.serviceAccount,
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      securityContext: { runAsNonRoot: true, fsGroup: GROUP, seccompProfile: { type: 'RuntimeDefault' } },
      get initContainers() {
        return agentContainer(byAgent(), agentImage, hardened);
      },
      containers: [container],
      get volumes() {
        const copies = deliveries().filter(({ by }) => by !== 'agent' && by !== 'csi');
        return [
          { name: 'tmp', emptyDir: {} },
          ...(callsVault ? [{ name: 'vault', projected: { sources: loginSources(workload) } }] : []),
          ...copies.map(({ secret }) => ({ name: secret, secret: { secretName: secret, defaultMode: 0o440 } })),
          ...deliveries()
            .filter(({ by }) => by === 'csi')
            .map(csiVolume),
          ...agentVolumes(workload, byAgent()),
        ];
      },
    },
  };
}

const hardened = {
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ['ALL'] },
} as const;

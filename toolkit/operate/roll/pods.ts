import { UserError } from '../../../constructs/user-error';
import { releaseName as name, podNames } from '../../../constructs/vault-server/names';
import { platform } from '../../../stacks/names';
import { type Kubectl, type KubernetesObject, type PortForward, trueCondition } from '../../clients/kubectl';
import type { VaultClient } from '../../clients/vault';
import { type VaultTarget, vaultClient, vaultToken } from '../../clients/vault-connection';
import { poll } from '../../poll';
import type { RaftNode } from './rolling-restart';

interface StatefulSet {
  readonly metadata: { readonly generation: number };
  readonly spec: {
    readonly replicas: number;
    readonly updateStrategy: { readonly type: string };
    readonly template: {
      readonly spec: { readonly containers: readonly { readonly name: string; readonly image: string }[] };
    };
  };
  readonly status: { readonly observedGeneration?: number; readonly updateRevision?: string };
}

interface Pod extends KubernetesObject {
  readonly status: KubernetesObject['status'] & {
    readonly phase?: string;
    readonly containerStatuses?: readonly { readonly state: { readonly waiting?: { readonly reason?: string } } }[];
  };
}

export interface PodsProps {
  readonly kubectl: Kubectl;
  /** The clients of the pods get its token and TLS settings. */
  readonly vault: VaultClient;
  /** Tag of the image that the environment deploys. */
  readonly version: string;
  /** Time that a pod may take to become ready. A load balancer needs minutes to register it. @default 600 */
  readonly startSeconds?: number;
}

const { vaultNamespace: namespace } = platform;

/** Returns a client for {@link PodsProps}. Sends no request, because only the pods may be reachable. @throws UserError without a token. */
export function operatorClient(target: VaultTarget): VaultClient {
  const { vault } = vaultClient(target);
  const token = vaultToken(target.identity);
  if (!token) throw new UserError('VAULT_TOKEN is not set. Log in to Vault as operator, and set it to your token.');
  vault.useToken(token);
  return vault;
}

/** Returns the pods of Vault. @throws UserError if their StatefulSet replaces them by itself, or deploys another version than ours. */
export async function findPods(props: PodsProps): Promise<readonly VaultPod[]> {
  const statefulSet = await props.kubectl.get<StatefulSet>('-n', namespace, 'statefulset', name);
  const { spec, status, metadata } = statefulSet;
  const { type } = spec.updateStrategy;
  if (type !== 'OnDelete') {
    throw new UserError(`StatefulSet ${name} has the update strategy ${type}, which ignores the leader. Set OnDelete.`);
  }
  const { updateRevision: revision, observedGeneration } = status;
  if (!revision || observedGeneration !== metadata.generation) {
    throw new UserError(
      `Kubernetes has not processed the last change of StatefulSet ${name} yet. Try again in a moment.`,
    );
  }
  const { version: tag } = props;
  const image = spec.template.spec.containers.find((container) => container.name === name)?.image ?? 'no image';
  if (!image.endsWith(`:${tag}`)) {
    throw new UserError(
      `StatefulSet ${name} deploys ${image}, but the program has ${tag}. Deploy the stack vault-server first.`,
    );
  }
  return podNames(spec.replicas).map((pod) => new VaultPod(pod, revision, props));
}

/** A pod with Vault. Its StatefulSet replaces a deleted pod with one of the last revision. */
export class VaultPod implements RaftNode {
  private connection?: { readonly forward: PortForward; readonly vault: VaultClient } | undefined;

  /** @param revision Last revision of the StatefulSet. */
  constructor(
    readonly name: string,
    private readonly revision: string,
    private readonly props: Omit<PodsProps, 'version'>,
  ) {}

  async isCurrent(): Promise<boolean> {
    const { labels, deletionTimestamp } = (await this.read()).metadata;
    return labels?.['controller-revision-hash'] === this.revision && !deletionTimestamp;
  }

  async client(): Promise<VaultClient> {
    if (this.connection) return this.connection.vault;
    const { kubectl, vault } = this.props;
    const forward = await kubectl.portForward(namespace, this.name, 8200);
    // The certificate of every pod is valid for 127.0.0.1.
    const connection = { forward, vault: vault.at(`https://127.0.0.1:${forward.port}`) };
    this.connection = connection;
    void forward.ended.then(() => {
      if (this.connection === connection) this.connection = undefined;
    });
    return connection.vault;
  }

  async restart(): Promise<void> {
    const { kubectl, startSeconds = 600 } = this.props;
    const { uid } = (await this.read()).metadata;
    await this.close();
    await kubectl.run('-n', namespace, 'delete', 'pod', this.name, '--wait=true', '--timeout=110s');
    const ready = await poll(
      async () => {
        const pod = await this.read();
        if (pod.metadata.uid !== uid && trueCondition(pod, 'Ready')) return pod;
        const waiting = pod.status.containerStatuses?.find(({ state }) => state.waiting)?.state.waiting;
        return waiting?.reason ?? `${pod.status.phase}, but sealed, or not registered by the load balancer yet`;
      },
      startSeconds,
      1,
    );
    if (typeof ready !== 'string') return;
    throw new UserError(
      `Stopped: pod ${this.name} is not ready ${startSeconds} s after its restart (${ready}). ` +
        'Repair it, then run this command again. It continues with the pods that have not been restarted.',
    );
  }

  /** Stops the port-forward. */
  async close(): Promise<void> {
    await this.connection?.forward.stop();
    this.connection = undefined;
  }

  private read(): Promise<Pod> {
    return this.props.kubectl.get<Pod>('-n', namespace, 'pod', this.name);
  }
}

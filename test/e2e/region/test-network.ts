import { once } from 'node:events';
import { connect, createServer, type Server } from 'node:net';
import { isDeepStrictEqual } from 'node:util';
import { hostCount, isWithin, prefixOf, subnetOf } from '../../../constructs/network/cidr';
import { podLabels, podNames } from '../../../constructs/vault-server/names';
import { setAddress } from '../../../region/network';
import type { Region } from '../../../region/region';
import { namespaceLabel, type Pods } from './allowed-connections';
import { requiredLabels, startShellPod } from './shell-pod';

/** A TCP connection with its expected outcome. */
export interface Attempt {
  /** Pod, as `namespace/name`, or an address outside the cluster. */
  readonly from: string;
  /** `address:port` */
  readonly to: string;
  readonly works: boolean;
}

/** BusyBox prefers its own `nc`, which may have fewer options. */
const findNc = 'nc=$(ls /bin/nc /usr/bin/nc 2> /dev/null | head -n 1)';

/** Pods that connect, and servers that accept connections. */
export class TestNetwork {
  private readonly pods = new Map<string, Promise<string>>();
  private readonly namespaces: string[] = [];
  private readonly servers = new Map<string, Server>();
  private other?: Promise<{ readonly pod: string; readonly address: string; readonly port: number }>;

  private readonly script: string;

  /** @param ports Ports on which all pods accept connections. */
  constructor(
    private readonly region: Region,
    ports: readonly number[],
  ) {
    const listen = 'while true; do $nc -lk -p $port || $nc -l -p $port; done < /dev/null';
    this.script = `${findNc}; for port in ${[...new Set(ports)].join(' ')}; do ${listen} & done; wait`;
  }

  /** A pod to which no policy applies. */
  stranger() {
    this.other ??= this.startStranger();
    return this.other;
  }

  /** Returns a pod from which connections can be tried. */
  client(pods: Pods): Promise<string> {
    // Another pod with these labels would be a member of Vault's Services.
    if (isDeepStrictEqual(pods.labels, podLabels)) {
      return Promise.resolve(`${pods.namespace[namespaceLabel]}/${podNames(1)[0]}`);
    }
    const key = JSON.stringify(pods);
    const pod = this.pods.get(key) ?? this.startClient(pods, `connections-${this.pods.size}`);
    this.pods.set(key, pod);
    return pod;
  }

  /** Returns the address of a running pod. */
  async addressOf({ namespace, labels }: Pods): Promise<string> {
    if (Object.keys(labels).length === 0) {
      // In Vault's namespace, only its servers accept connections.
      if (namespace[namespaceLabel] === 'vault') return this.addressOf({ namespace, labels: podLabels });
      const [own = '', pod = ''] = (await this.client({ namespace, labels })).split('/');
      return this.region.kubectl(['get', 'pod', pod, `--namespace=${own}`, '--output=jsonpath={.status.podIP}']);
    }
    const selector = Object.entries(labels).map((label) => label.join('='));
    const running = ['--field-selector=status.phase=Running', `--selector=${selector}`];
    const last = '--output=jsonpath={.items[-1:].status.podIP}';
    return this.region.kubectl(['get', 'pods', `--namespace=${namespace[namespaceLabel]}`, ...running, last]);
  }

  /** Accepts connections outside the cluster. @param to `address:port` */
  async serve(to: string): Promise<void> {
    if (this.servers.has(to)) return;
    const [address = '', port] = to.split(':');
    const isNew = ![...this.servers.keys()].some((other) => other.startsWith(`${address}:`));
    const server = createServer((socket) => socket.destroy());
    this.servers.set(to, server);
    if (isNew) setAddress(address, 'add');
    await once(server.listen(Number(port), address), 'listening');
  }

  /** Lists the attempts whose outcome is not the expected one. Empty if there are none. */
  async unexpected(attempts: readonly Attempt[]): Promise<string> {
    const sources = [...new Set(attempts.map(({ from }) => from))];
    const wrong = sources.map(async (source) => {
      const own = attempts.filter(({ from }) => from === source);
      const reached = await this.reachedFrom(source, [...new Set(own.map(({ to }) => to))]);
      return own.flatMap(({ to, works }) =>
        reached.includes(to) === works ? [] : `${source} ${works ? 'cannot' : 'can'} connect to ${to}`,
      );
    });
    return (await Promise.all(wrong)).flat().join('\n');
  }

  private async reachedFrom(source: string, targets: readonly string[]): Promise<readonly string[]> {
    const [namespace = '', pod] = source.split('/');
    if (!pod) {
      const tried = targets.map(async (to) => {
        const [host = '', port] = to.split(':');
        const socket = connect({ host, port: Number(port), localAddress: source, signal: AbortSignal.timeout(5000) });
        return once(socket, 'connect')
          .then(
            () => to,
            () => '',
          )
          .finally(() => socket.destroy());
      });
      return Promise.all(tried);
    }
    const script = `${findNc}; for to; do $nc -z -w 5 "\${to%:*}" "\${to#*:}" && echo "$to" & done; wait`;
    const shell = ['exec', '--namespace', namespace, pod, '--container=vault', '--', 'sh', '-c', script, 'connect'];
    return (await this.region.kubectl([...shell, ...targets])).split('\n');
  }

  async close(): Promise<void> {
    for (const server of this.servers.values()) server.close();
    for (const address of new Set([...this.servers.keys()].map((to) => to.split(':')[0]!))) setAddress(address, 'del');
    for (const pod of await Promise.all(this.pods.values())) {
      const [namespace = '', name = ''] = pod.split('/');
      await this.region.kubectl(['delete', 'pod', '--namespace', namespace, name]);
    }
    if (this.namespaces.length > 0) await this.region.kubectl(['delete', 'namespace', ...this.namespaces]);
  }

  private async startClient({ namespace, labels }: Pods, name: string): Promise<string> {
    const own = namespace[namespaceLabel] ?? (await this.createNamespace(name, namespace));
    await startShellPod(this.region, { name, namespace: own, labels, script: this.script });
    return `${own}/${name}`;
  }

  private async startStranger() {
    const name = 'connections-stranger';
    const namespace = await this.createNamespace(name, {});
    const address = await startShellPod(this.region, { name, namespace, labels: {}, script: this.script });
    return { pod: `${namespace}/${name}`, address, port: 8200 };
  }

  private async createNamespace(name: string, labels: Pods['namespace']): Promise<string> {
    const object = {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name, labels: { ...requiredLabels, ...labels } },
    };
    await this.region.kubectl(['apply', '-f', '-'], JSON.stringify(object));
    this.namespaces.push(name);
    return name;
  }
}

/** Returns an address in a CIDR block that nothing else uses. */
export function addressIn(block: string): string {
  // A range for documentation (RFC 5737).
  const internet = '203.0.113.20';
  if (isWithin(`${internet}/32`, block)) return internet;
  return subnetOf(block, 32 - prefixOf(block), Math.max(hostCount(block) - 6, 0)).split('/')[0]!;
}

import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { join } from 'node:path';
import { Child } from '../../cli/clients/process';
import type { KubernetesAddress } from '../../local/region/eks';
import { kubeconfig } from '../../local/region/kubeconfig';
import type { Tool } from '../../local/toolchain';
import { freePort } from './port';

export interface ApiServerProps {
  readonly etcd: Tool;
  readonly kubeApiserver: Tool;
  /** Folder with `ca.crt`, `tls.crt` and `tls.key`. */
  readonly tlsFolder: string;
  /** URL of EKS, which knows the users. */
  readonly eks: string;
  /** Audiences of the tokens with which service accounts log in to Vault. */
  readonly audiences: readonly string[];
  /** Range of Service addresses. */
  readonly serviceCidr: string;
  /** Folder for its data, keys and logs. */
  readonly folder: string;
}

const AUDIENCE = 'https://kubernetes.default.svc';

/** A Kubernetes API server without nodes and controllers. */
export class ApiServer implements KubernetesAddress {
  private constructor(
    readonly endpoint: string,
    readonly certificateAuthority: string,
    private readonly children: readonly Child[],
  ) {}

  static async start(props: ApiServerProps): Promise<ApiServer> {
    const { folder, tlsFolder } = props;
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const [client, peer, port] = [await freePort(), await freePort(), await freePort()];
    const [etcdUrl, peerUrl] = [`http://127.0.0.1:${client}`, `http://127.0.0.1:${peer}`];
    const start = (tool: Tool, flags: Readonly<Record<string, string>>) =>
      new Child({
        name: tool.name,
        command: [...tool.command, ...Object.entries(flags).map(([name, value]) => `--${name}=${value}`)],
        env: process.env,
        // The API server must stop before etcd, which it would wait for.
        stopSignal: tool === props.kubeApiserver ? 'SIGINT' : 'SIGTERM',
        logFile: join(folder, `${tool.name}.log`),
      });
    const etcd = start(props.etcd, {
      'data-dir': join(folder, 'etcd'),
      'listen-client-urls': etcdUrl,
      'advertise-client-urls': etcdUrl,
      'listen-peer-urls': peerUrl,
      'initial-advertise-peer-urls': peerUrl,
      'initial-cluster': `default=${peerUrl}`,
      'unsafe-no-fsync': 'true',
    });
    await etcd.untilReady(async () => (await fetch(`${etcdUrl}/health`)).ok);

    const signingKey = join(folder, 'service-accounts.pem');
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    writeFileSync(signingKey, privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 });
    const webhook = join(folder, 'token-review.json');
    writeFileSync(webhook, kubeconfig({ server: `${props.eks}/token-review` }));
    const apiServer = start(props.kubeApiserver, {
      'etcd-servers': etcdUrl,
      'bind-address': '127.0.0.1',
      'secure-port': String(port),
      'tls-cert-file': join(tlsFolder, 'tls.crt'),
      'tls-private-key-file': join(tlsFolder, 'tls.key'),
      // It refuses to publish a loopback address as the endpoint of the Service `kubernetes`.
      'endpoint-reconciler-type': 'none',
      'service-cluster-ip-range': props.serviceCidr,
      'service-account-key-file': signingKey,
      'service-account-signing-key-file': signingKey,
      'service-account-issuer': AUDIENCE,
      // Vault runs outside the cluster, where tokens review themselves.
      'api-audiences': [AUDIENCE, ...props.audiences].join(),
      'authorization-mode': 'Node,RBAC',
      'allow-privileged': 'true',
      'authentication-token-webhook-config-file': webhook,
      'authentication-token-webhook-version': 'v1',
    });
    const endpoint = `https://127.0.0.1:${port}`;
    const ca = readFileSync(join(tlsFolder, 'ca.crt'), 'utf8');
    await apiServer.untilReady(() => isReady(endpoint, ca), 60);
    return new ApiServer(endpoint, ca, [apiServer, etcd]);
  }

  async stop(): Promise<void> {
    for (const child of this.children) await child.stop();
  }
}

/** Returns whether the API server has started completely. It serves requests before its default roles exist. */
async function isReady(endpoint: string, ca: string): Promise<boolean> {
  const [answer] = await once(get(`${endpoint}/readyz`, { ca, agent: false }), 'response');
  return answer.resume().statusCode === 200;
}

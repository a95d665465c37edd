import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { KubernetesAddress } from '../../region/eks';
import { kubeconfig } from '../../region/kubeconfig';
import { findEtcd, findKubernetes } from '../../region/tools';
import { Child } from '../../toolkit/clients/process';
import type { MissingTool, Tool } from '../../toolkit/toolchain/tool';
import { Skip } from '../e2e/results';
import { KubernetesClient } from './kubernetes-client';
import { freePort } from './port';

/** A Kubernetes API server without nodes and controllers. */
export interface Cluster extends KubernetesAddress {
  readonly client: KubernetesClient;
  /** File for kubectl, as administrator. */
  readonly kubeconfig: string;
}

/** @param tls Folder with `ca.crt`, `tls.crt` and `tls.key`. @throws Skip if this machine has no API server. */
export async function withCluster<T>(folder: string, tls: string, work: (cluster: Cluster) => Promise<T>): Promise<T> {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const [port, token, ca] = [await freePort(), randomUUID(), join(tls, 'ca.crt')];
  const address = { endpoint: `https://127.0.0.1:${port}`, certificateAuthority: readFileSync(ca, 'utf8') };
  const cluster = { ...address, client: new KubernetesClient(address, token), kubeconfig: join(folder, 'kubeconfig') };
  writeFileSync(cluster.kubeconfig, kubeconfig({ server: address.endpoint, 'certificate-authority': ca }, { token }));
  writeFileSync(join(folder, 'tokens.csv'), `${token},administrator,1,system:masters\n`);
  const servers: Child[] = [];
  const start = (tool: Tool | MissingTool, flags: object) => {
    if ('sentence' in tool) throw new Skip(tool.sentence);
    const command = [...tool.command, ...Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)] as const;
    const logFile = join(folder, `${tool.name}.log`);
    servers.push(new Child({ name: tool.name, command, env: process.env, cwd: folder, logFile }));
    return servers.at(-1)!;
  };
  try {
    const etcd = `http://127.0.0.1:${await freePort()}`;
    start(await findEtcd(() => {}), {
      'listen-client-urls': etcd,
      'advertise-client-urls': etcd,
      'listen-peer-urls': `http://127.0.0.1:${await freePort()}`,
    });
    const apiServer = start(await findKubernetes('kube-apiserver', () => {}), {
      'etcd-servers': etcd,
      'bind-address': '127.0.0.1',
      'secure-port': port,
      'tls-cert-file': join(tls, 'tls.crt'),
      'tls-private-key-file': join(tls, 'tls.key'),
      // It refuses to publish a loopback address as the endpoint of the Service `kubernetes`.
      'endpoint-reconciler-type': 'none',
      'service-account-key-file': join(tls, 'tls.crt'),
      'service-account-signing-key-file': join(tls, 'tls.key'),
      'service-account-issuer': 'https://kubernetes.default.svc',
      // Vault runs outside the cluster, where tokens review themselves.
      'api-audiences': 'https://kubernetes.default.svc,vault',
      'authorization-mode': 'RBAC',
      'token-auth-file': 'tokens.csv',
    });
    // It serves requests before its default roles exist.
    const role = '/apis/rbac.authorization.k8s.io/v1/clusterroles/system:auth-delegator';
    await apiServer.untilReady(async () => Boolean(await cluster.client.get(role)), 60);
    return await work(cluster);
  } finally {
    await Promise.all(servers.map((server) => server.kill()));
  }
}

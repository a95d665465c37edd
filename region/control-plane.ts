import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { nameOf } from '../stacks/names';
import { Child } from '../toolkit/clients/process';
import { authority, encoded, issue } from './authority';
import { clusterUrls } from './eks';
import { recipes } from './images/images';
import { kubeconfig } from './kubeconfig';
import { regionFolder } from './namespaces';
import type { Addresses } from './network';
import type { Command, Programs } from './programs';
import { provideVolumes } from './volumes';

/** The API server of the cluster and what EKS runs beside it. */
export class ControlPlane {
  /** Kubeconfig of an administrator, for nodes and controllers. People and Terraform log in as on AWS. */
  readonly kubeconfig: string;
  private readonly servers: Child[] = [];

  private constructor(
    private readonly addresses: Addresses,
    private readonly programs: Programs,
  ) {
    this.kubeconfig = this.kubeconfigOf('admin', '/O=system:masters/CN=admin');
  }

  static async start(addresses: Addresses, programs: Programs): Promise<ControlPlane> {
    const plane = new ControlPlane(addresses, programs);
    await plane.startEmpty();
    provideVolumes(plane);
    return plane;
  }

  /** Starts all servers, without the objects that the cluster had before. */
  async startEmpty(): Promise<void> {
    await Promise.all(this.servers.splice(0).map((server) => server.kill()));
    rmSync(join(regionFolder, 'etcd'), { recursive: true, force: true });
    await this.startApiServer();
    this.startControllers();
    await Promise.all([this.installDns(), this.startIdentityWebhook()]);
    this.startPolicyController();
  }

  /** Writes a kubeconfig with a client certificate. @param subject Groups as `O`, user as `CN`. */
  kubeconfigOf(name: string, subject: string): string {
    const client = issue(name, [name], subject);
    const cluster = { server: `https://${this.addresses.apiServer}`, 'certificate-authority': authority().certificate };
    const user = { 'client-certificate': client.certificate, 'client-key': client.key };
    return write(`${name}.kubeconfig`, kubeconfig(cluster, user));
  }

  /** Creates objects, or updates them. @param manifest YAML or JSON */
  async apply(manifest: string): Promise<void> {
    await this.kubectl(['apply', '--server-side', '--force-conflicts', '-f', '-'], manifest);
  }

  async kubectl(args: readonly string[], input = ''): Promise<string> {
    const options = { maxBuffer: 2 ** 28 };
    const running = promisify(execFile)('kubectl', [`--kubeconfig=${this.kubeconfig}`, ...args], options);
    running.child.stdin?.end(input);
    return (await running).stdout;
  }

  /** Calls `onLine` with each line of a `kubectl get`, now and at each change. */
  async watch(args: readonly string[], onLine: (line: string) => void): Promise<void> {
    const command = ['kubectl', `--kubeconfig=${this.kubeconfig}`, ...args, '--watch'] as const;
    for (;;) {
      // It ends when the API server does not answer.
      await new Child({ name: 'kubectl', command, env: process.env, logFile: this.log('kubectl'), onLine }).exitCode;
      await sleep(1000);
    }
  }

  private async startApiServer(): Promise<void> {
    const { addresses, programs } = this;
    const { environment, apiServer } = addresses;
    const { region, cluster } = environment;
    const urls = clusterUrls(region, nameOf(environment));
    const service = 'kubernetes.default.svc';
    const names = ['kubernetes', 'kubernetes.default', service, `${service}.cluster.local`];
    const hosts = [new URL(urls.endpoint).hostname, ...names, apiServer, addresses.firstService];
    const server = issue('api-server', hosts);
    const accounts = issue('service-accounts', ['service-accounts']);
    const kubelets = issue('kubelet-client', ['kubelet-client'], '/O=system:masters/CN=kubelet-client');
    const reviewer = {
      server: `https://${addresses.eks}/token-review`,
      'certificate-authority': authority().certificate,
    };
    const webhook = write('token-review.kubeconfig', kubeconfig(reviewer));
    const providers = [{ secretbox: { keys: [{ name: 'key', secret: randomBytes(32).toString('base64') }] } }];
    const apiVersion = 'apiserver.config.k8s.io/v1';
    const encryption = { kind: 'EncryptionConfiguration', resources: [{ resources: ['secrets'], providers }] };
    const etcd = 'http://127.0.0.1:2379';
    this.start('etcd', programs.etcd, {
      'data-dir': join(regionFolder, 'etcd'),
      'listen-client-urls': etcd,
      'advertise-client-urls': etcd,
      'unsafe-no-fsync': true,
    });
    const api = this.start('kube-apiserver', programs.apiServer, {
      'etcd-servers': etcd,
      'encryption-provider-config': write('encryption.json', JSON.stringify({ apiVersion, ...encryption })),
      'bind-address': apiServer,
      'advertise-address': apiServer,
      'secure-port': 443,
      'tls-cert-file': server.certificate,
      'tls-private-key-file': server.key,
      'client-ca-file': authority().certificate,
      'service-cluster-ip-range': cluster.serviceCidr,
      'service-account-key-file': accounts.certificate,
      'service-account-signing-key-file': accounts.key,
      'service-account-issuer': urls.issuer,
      'api-audiences': 'https://kubernetes.default.svc',
      'authentication-token-webhook-config-file': webhook,
      'authentication-token-webhook-version': 'v1',
      'authorization-mode': 'Node,RBAC',
      'kubelet-client-certificate': kubelets.certificate,
      'kubelet-client-key': kubelets.key,
      'kubelet-preferred-address-types': 'InternalIP',
      'allow-privileged': true,
      'enable-admission-plugins': 'NodeRestriction',
      // The control plane has no kube-proxy, so it calls webhooks at the addresses of their pods.
      'enable-aggregator-routing': true,
    });
    await api.untilReady(async () => (await fetch(`https://${apiServer}/readyz`)).ok, 60);
  }

  private startControllers(): void {
    const { programs, kubeconfig } = this;
    const accounts = join(regionFolder, 'tls/service-accounts.key');
    const common = { kubeconfig, 'leader-elect': false, 'bind-address': '127.0.0.1' };
    this.start('kube-controller-manager', programs.controllerManager, {
      ...common,
      'service-account-private-key-file': accounts,
      'root-ca-file': authority().certificate,
      'allocate-node-cidrs': false,
      'use-service-account-credentials': true,
    });
    this.start('kube-scheduler', programs.scheduler, common);
  }

  private async installDns(): Promise<void> {
    const manifest = readFileSync(join(__dirname, 'coredns.yaml'), 'utf8')
      .replace('VPC_DNS', this.addresses.dns)
      .replace('COREDNS_IMAGE', recipes.coredns.name)
      .replace('CLUSTER_DNS', this.addresses.clusterDns);
    await this.apply(manifest);
  }

  /** Gives pods the IAM role of their service account. */
  private async startIdentityWebhook(): Promise<void> {
    const port = 23443;
    const tls = issue('identity-webhook', ['127.0.0.1']);
    this.start('pod-identity-webhook', this.programs.identityWebhook, {
      'in-cluster': false,
      kubeconfig: this.kubeconfig,
      port,
      'tls-cert': tls.certificate,
      'tls-key': tls.key,
      'aws-default-region': this.addresses.environment.region,
      'sts-regional-endpoint': true,
    });
    const webhook = {
      name: 'iam-for-pods.amazonaws.com',
      admissionReviewVersions: ['v1beta1'],
      sideEffects: 'None',
      failurePolicy: 'Ignore',
      reinvocationPolicy: 'IfNeeded',
      clientConfig: { url: `https://127.0.0.1:${port}/mutate`, caBundle: encoded(authority()) },
      rules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }],
    };
    const metadata = { name: 'pod-identity-webhook' };
    const kind = 'MutatingWebhookConfiguration';
    const apiVersion = 'admissionregistration.k8s.io/v1';
    await this.apply(JSON.stringify({ apiVersion, kind, metadata, webhooks: [webhook] }));
  }

  /** Resolves network policies to addresses, which the agents of the nodes enforce. */
  private startPolicyController(): void {
    this.start('network-policy-controller', this.programs.policyController, {
      kubeconfig: this.kubeconfig,
      'enable-leader-election': false,
      'enable-configmap-check': false,
      'metrics-bind-addr': 0,
    });
  }

  private start(name: string, program: Command, flags: Readonly<Record<string, string | number | boolean>>): Child {
    const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
    this.servers.push(new Child({ name, command: [...program, ...args], env: process.env, logFile: this.log(name) }));
    return this.servers.at(-1)!;
  }

  private log(name: string): string {
    return join(regionFolder, 'logs', `${name}.log`);
  }
}

/** Writes a file that only this user can read. @returns its path */
function write(name: string, content: string): string {
  const file = join(regionFolder, name);
  writeFileSync(file, content, { mode: 0o600 });
  return file;
}

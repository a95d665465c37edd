import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type Cluster, DescribeClusterCommand, EKSClient } from '@aws-sdk/client-eks';
import { UserError } from '../../constructs/user-error';
import { clusterName } from '../../stacks/names';
import type { Target } from '../context';
import type { Identity } from '../identity';
import { awsAccess, awsRefusal } from './aws';
import { KubectlLogin, type KubeUser } from './kubectl-login';
import { Child } from './process';

/** Fields that Kubernetes objects have in common. */
export interface KubernetesObject {
  readonly metadata: {
    readonly name: string;
    readonly uid: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly deletionTimestamp?: string;
  };
  readonly status?: {
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
  };
}

/** Returns a condition of an object, such as `Ready`, if it is true. */
export function trueCondition({ status }: KubernetesObject, type: string) {
  return status?.conditions?.find((condition) => condition.type === type && condition.status === 'True');
}

/** A port-forward to a pod. */
export interface PortForward {
  /** Local port on 127.0.0.1. */
  readonly port: number;
  /** Resolves when the port-forward ends, for example because the pod was deleted. */
  readonly ended: Promise<unknown>;
  stop(): Promise<void>;
}

/** Runs `kubectl` with one context, which stays the same if the user switches to another. */
export class Kubectl {
  private constructor(
    /** Its variables select the kubeconfig. */
    readonly identity: Identity,
    private readonly context: string,
    private readonly login: KubectlLogin,
  ) {}

  /**
   * Uses the current context.
   *
   * @param endpoint URL of the cluster.
   * @throws UserError if `kubectl` is not installed, or its current context is another cluster.
   */
  static async of(identity: Identity, cluster: string, endpoint: string): Promise<Kubectl> {
    const login = `Run: aws eks update-kubeconfig --name ${cluster}`;
    const text = await execute(identity, ['config', 'view', '--minify', '-o', 'json']).catch((error: Error) => {
      if ('code' in error && error.code === 'ENOENT') {
        throw new UserError('kubectl is not on PATH. Install it: https://kubernetes.io/docs/tasks/tools/');
      }
      throw new UserError(`kubectl has no current context. ${login}`);
    });
    const config: KubeConfig = JSON.parse(text);
    const server = config.clusters?.[0]?.cluster.server;
    const context = config['current-context'];
    if (!context || !server || !sameUrl(server, endpoint)) {
      throw new UserError(
        `kubectl is configured for ${server ?? 'no cluster'}, but ${cluster} is at ${endpoint}. ${login}`,
      );
    }
    return new Kubectl(identity, context, new KubectlLogin(identity, config.users?.[0]?.user));
  }

  /** Returns the output. @throws UserError with the last line of kubectl's error output. Its cause is all of it. */
  run(...args: readonly string[]): Promise<string> {
    return this.send(args);
  }

  /** Creates an object. @throws UserError as {@link run} does. */
  async create(object: object, ...options: readonly string[]): Promise<void> {
    await this.send(['create', '-f', '-', ...options], JSON.stringify(object));
  }

  private async send(args: readonly string[], input?: string): Promise<string> {
    try {
      return await this.login.call(({ options, env }) =>
        execute(this.identity.with(env), ['--context', this.context, ...options, ...args], input),
      );
    } catch (error) {
      const { stderr, message } = error as Error & { readonly stderr?: string };
      const cause = stderr?.trim() || message.trim();
      throw new UserError(`kubectl ${args.slice(0, 3).join(' ')}: ${cause.split('\n').at(-1)}`, { cause });
    }
  }

  /** Returns an object, or a list of objects. */
  async get<T>(...args: readonly string[]): Promise<T> {
    return JSON.parse(await this.run('get', ...args, '-o', 'json'));
  }

  /**
   * Forwards a local port to a pod.
   *
   * @param pod Its name, or `service/<name>` for any pod of a Service.
   * @param from @default - a free port
   * @throws UserError if this fails, or takes longer than ten seconds.
   */
  async portForward(namespace: string, pod: string, port: number, from?: number): Promise<PortForward> {
    const args = ['--context', this.context, '-n', namespace, 'port-forward', pod, `${from ?? ''}:${port}`];
    let lastLine = '';
    let local: number | undefined;
    const child = new Child({
      name: 'kubectl',
      command: ['kubectl', ...args, '--address', '127.0.0.1'],
      env: this.identity.variables,
      logFile: '/dev/null',
      onLine: (line) => {
        lastLine = line;
        local ??= Number(/^Forwarding from 127\.0\.0\.1:(\d+)/.exec(line)?.[1]) || undefined;
      },
    });
    await child.untilReady(async () => local !== undefined, 10).catch(() => child.kill());
    if (local === undefined)
      throw new UserError(`kubectl cannot forward a port to ${pod}: ${lastLine || 'timeout after 10 s'}`);
    return { port: local, ended: child.exitCode, stop: () => child.kill() };
  }
}

interface KubeConfig {
  readonly 'current-context'?: string;
  readonly clusters?: readonly { readonly cluster: { readonly server: string } }[] | null;
  readonly users?: readonly { readonly user: KubeUser }[] | null;
}

async function execute({ variables }: Identity, args: readonly string[], input?: string): Promise<string> {
  const options = { env: variables, timeout: 120_000, maxBuffer: 64 * 1024 * 1024 };
  const running = promisify(execFile)('kubectl', args, options);
  // If kubectl ends before it has read its input, its exit code says so.
  running.child.stdin?.on('error', () => {}).end(input);
  return (await running).stdout;
}

/** Compares URLs. The case of the host does not matter: EKS and kubeconfigs write it differently. */
function sameUrl(one: string, other: string): boolean {
  return URL.canParse(one) && URL.canParse(other) && new URL(one).href === new URL(other).href;
}

/** Returns the cluster of an environment, or undefined if it does not exist. */
export async function findCluster(target: Target): Promise<Cluster | undefined> {
  const name = clusterName(target.environment);
  const eks = new EKSClient(awsAccess(target));
  const answer = await eks.send(new DescribeClusterCommand({ name })).catch((error: Error) => {
    if (error.name === 'ResourceNotFoundException') return undefined;
    throw awsRefusal(`Cannot read the cluster ${name}`, error);
  });
  return answer?.cluster;
}

/** Returns `kubectl` for the cluster of an environment. @throws UserError if its current context is another cluster. */
export async function kubectlOf(target: Target): Promise<Kubectl> {
  return Kubectl.of(target.identity, clusterName(target.environment), await endpointOf(target));
}

/** As {@link kubectlOf}. If kubectl is not configured for the cluster, as in a pipeline, it gets a temporary configuration. */
export async function logInToCluster(target: Target): Promise<Kubectl> {
  const [name, endpoint] = [clusterName(target.environment), await endpointOf(target)];
  return Kubectl.of(target.identity, name, endpoint).catch(async () => {
    const folder = mkdtempSync(join(tmpdir(), 'strongroom-'));
    process.once('exit', () => rmSync(folder, { recursive: true }));
    const identity = target.identity.with({ KUBECONFIG: join(folder, 'kubeconfig') });
    const login = ['eks', 'update-kubeconfig', '--region', target.environment.region, '--name', name];
    await promisify(execFile)('aws', login, { env: identity.variables, timeout: 60_000 }).catch(({ code, message }) => {
      throw new UserError(
        code === 'ENOENT' ? 'aws is not on PATH. Install it: https://aws.amazon.com/cli/' : message.trim(),
      );
    });
    return Kubectl.of(identity, name, endpoint);
  });
}

async function endpointOf(target: Target): Promise<string> {
  const cluster = await findCluster(target);
  const { environment } = target;
  const name = clusterName(environment);
  if (cluster?.endpoint) return cluster.endpoint;
  const wayOut = environment.existing.cluster
    ? 'Correct existing.cluster.name'
    : `Deploy the stack ${environment.name}-cluster`;
  throw new UserError(`The cluster ${name} does not exist. ${wayOut}.`);
}

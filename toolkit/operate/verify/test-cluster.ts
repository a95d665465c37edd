import type { Finding } from '../../../checks/compliance/finding';
import type { Environment } from '../../../config/environment';
import { imageOf } from '../../../config/versions-of';
import { UserError } from '../../../constructs/user-error';
import { jobContainerSecurity } from '../../../constructs/vault-server/job-pod';
import { ownLabels } from '../../../stacks/names';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Kubectl } from '../../clients/kubectl';
import type { Check } from '../doctor/check';

/** A check that creates objects in the cluster. */
export interface SecurityTest extends Pick<Check, 'id' | 'why'> {
  run(cluster: TestCluster): Promise<Finding>;
}

export interface TestPod {
  readonly namespace: string;
  /** As `deployment/<name>`. */
  readonly name: string;
  readonly address: string;
}

const owner = 'strongroom-verify';
const labels = { 'app.kubernetes.io/managed-by': owner };

/** Port on which test pods listen. No application is likely to have callers for it. */
export const testPort = 47011;

/** The cluster of an environment, and the pods and namespaces that the tests create in it. */
export class TestCluster {
  /** Image of Vault. Every environment approves it, and it has a shell and `nc`. */
  readonly image: string;

  constructor(
    readonly kubectl: Kubectl,
    readonly environment: Environment,
    readonly stacks: readonly SynthesizedStack[],
  ) {
    this.image = imageOf(environment, 'vault');
  }

  /** Creates a namespace without network policies. @returns its name */
  async createNamespace(purpose: string, podSecurity = 'restricted'): Promise<string> {
    const name = `${owner}-${purpose}`;
    // In an existing cluster, the rules apply only to namespaces with this label.
    const own = this.environment.existing.cluster && ownLabels(this.environment);
    const metadata = { name, labels: { ...labels, ...own, owner, 'pod-security.kubernetes.io/enforce': podSecurity } };
    await this.kubectl.create({ apiVersion: 'v1', kind: 'Namespace', metadata });
    await this.kubectl.run('wait', 'serviceaccount/default', '-n', name, '--for=create', '--timeout=60s');
    return name;
  }

  /** Starts a pod that follows all admission rules. @param settings Of its container. @throws UserError if it does not start. */
  async startPod(namespace: string, purpose: string, settings: object = {}): Promise<TestPod> {
    const name = `${owner}-${purpose}`;
    const container = {
      name: 'test',
      image: this.image,
      command: ['sh', '-c', `while true; do nc -l -p ${testPort} < /dev/null; done`],
      securityContext: { ...jobContainerSecurity, runAsUser: 65532, seccompProfile: { type: 'RuntimeDefault' } },
      resources: { requests: { cpu: '1m', memory: '16Mi' }, limits: { memory: '64Mi' } },
      ...settings,
    };
    const spec = { automountServiceAccountToken: false, terminationGracePeriodSeconds: 0, containers: [container] };
    const own = { ...labels, 'app.kubernetes.io/name': name };
    // EKS does not apply network policies reliably to pods without an owner.
    await this.kubectl.create({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name, namespace, labels },
      spec: { selector: { matchLabels: own }, template: { metadata: { labels: own }, spec } },
    });
    const deployment = [`deployment/${name}`, '-n', namespace];
    await this.kubectl.run('rollout', 'status', ...deployment, '--timeout=110s').catch(async () => {
      const reason = await this.kubectl.run('get', ...deployment, '-o', 'jsonpath={.status.conditions[*].message}');
      throw new UserError(`The test pod in ${namespace} does not start: ${reason}`);
    });
    const pods = ['pods', '-n', namespace, '-l', `app.kubernetes.io/name=${name}`];
    const address = await this.kubectl.run('get', ...pods, '-o', 'jsonpath={.items[0].status.podIP}');
    return { namespace, name: deployment[0]!, address };
  }

  async cleanUp(): Promise<void> {
    const selector = `--selector=${Object.entries(labels)[0]!.join('=')}`;
    await this.kubectl.run('delete', 'deployments', '--cascade=foreground', '--all-namespaces', selector);
    // A label alone is no reason to delete a namespace.
    const names = (await this.kubectl.run('get', 'namespaces', selector, '-o', 'name')).split('\n');
    const own = names.filter((name) => name.startsWith(`namespace/${owner}-`));
    if (own.length > 0) await this.kubectl.run('delete', '--ignore-not-found', ...own);
  }
}

import { failure, ok } from '../../../../checks/compliance/finding';
import { releaseName } from '../../../../constructs/vault-server/names';
import { homeNamespace, platform } from '../../../../stacks/names';
import { blocks } from '../../../../synth/terraform-json';
import type { Kubectl } from '../../../clients/kubectl';
import { poll } from '../../../poll';
import { type SecurityTest, type TestPod, testPort } from '../test-cluster';

interface Target {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

type Attempt = readonly [from: TestPod, to: Target, works: boolean];

/** This Service also has the nodes that are sealed. */
const vault = {
  name: 'Vault',
  host: `${releaseName}-internal.${platform.vaultNamespace}.svc.cluster.local`,
  port: 8200,
};
const dns = { name: 'DNS', host: 'kube-dns.kube-system.svc.cluster.local', port: 53 };
const metadataService = { name: 'the metadata service of EC2', host: '169.254.169.254', port: 80 };
const at = ({ namespace, address }: TestPod): Target => ({ name: namespace, host: address, port: testPort });

/** Namespaces that are tried at the same time. */
const BATCH = 5;

export const connections: SecurityTest = {
  id: 'connections',
  why: 'Without network policies, a pod that was taken over reaches Vault and all other pods.',
  run: async (cluster) => {
    const { kubectl, environment } = cluster;
    // Our policies do not decide who reaches an existing Vault.
    const toVault = (from: TestPod, works: boolean): Attempt[] =>
      environment.existing.vault ? [] : [[from, vault, works]];
    const open = await cluster.createNamespace('open');
    const [stranger, other] = await Promise.all([cluster.startPod(open, 'first'), cluster.startPod(open, 'second')]);
    // The connections that work show that a policy is the reason for the others.
    const problems = await unexpected(kubectl, [[other, at(stranger), true], ...toVault(stranger, false)]);
    const namespaces = Object.keys(environment.namespaces);
    const clients = cluster.stacks
      .flatMap((stack) => stack.resources('kubernetes_namespace_v1'))
      .flatMap(({ config }) => blocks(config['metadata']))
      .filter(({ labels }) => blocks(labels)[0]?.['vault-client'])
      .map(({ name }) => name);
    for (let start = 0; start < namespaces.length; start += BATCH) {
      const tried = namespaces.slice(start, start + BATCH).map(async (name) => {
        const pod = await cluster.startPod(name, 'connections');
        const found = await unexpected(kubectl, [
          [pod, dns, true],
          ...toVault(pod, clients.includes(name)),
          [pod, metadataService, false],
          [pod, at(stranger), false],
          [stranger, at(pod), false],
        ]);
        await kubectl.run('delete', pod.name, '-n', name);
        return found;
      });
      problems.push(...(await Promise.all(tried)).flat());
    }
    const parts = environment.existing.vault ? 'platform' : 'platform vault-server';
    const fix = `run npx strongroom apply ${environment.name} ${parts}, and look for policies of others: kubectl get networkpolicies -A`;
    if (problems.length > 0) return failure(problems.join(', '), fix);
    return ok(
      `closed to other namespaces: ${[homeNamespace(environment), ...Object.keys(environment.namespaces)].join(', ')}`,
    );
  },
};

/** Lists the attempts with another outcome. They are repeated, because policies apply some seconds after a pod starts. */
async function unexpected(kubectl: Kubectl, attempts: readonly Attempt[]): Promise<string[]> {
  const attempt = async ([{ namespace, name }, to, works]: Attempt) => {
    const connects = await kubectl
      .run('exec', '-n', namespace, name, '--', 'nc', '-z', '-w', '3', to.host, `${to.port}`)
      .then(
        () => true,
        (error: Error) => (error.message.endsWith('exit code 1') ? false : Promise.reject(error)),
      );
    return connects === works ? {} : `${namespace} ${works ? 'cannot' : 'can'} connect to ${to.name}`;
  };
  const outcomes = await Promise.all(attempts.map((one) => poll(() => attempt(one), 20, 5)));
  return outcomes.filter((outcome) => typeof outcome === 'string');
}

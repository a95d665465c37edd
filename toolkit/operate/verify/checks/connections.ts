import pLimit from 'p-limit';
import { failure, ok } from '../../../../checks/compliance/finding';
import { releaseName } from '../../../../constructs/vault-server/names';
import { homeNamespace, platform } from '../../../../stacks/names';
import { blocks } from '../../../../synth/terraform-json';
import type { Kubectl } from '../../../clients/kubectl';
import { poll } from '../../../poll';
import { type SecurityTest, type TestPod, testPort } from '../test-cluster';

interface Destination {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

interface Connection {
  readonly from: TestPod;
  readonly to: Destination;
  readonly allowed: boolean;
}

interface Outcome {
  /** How the connection differs from what is allowed, or why it could not be tried. @default - it is as expected */
  readonly problem?: string;
}

/** This Service also has the nodes that are sealed. */
const vault = {
  name: 'Vault',
  host: `${releaseName}-internal.${platform.vaultNamespace}.svc.cluster.local`,
  port: 8200,
};
const dns = { name: 'DNS', host: 'kube-dns.kube-system.svc.cluster.local', port: 53 };
const metadataService = { name: 'the metadata service of EC2', host: '169.254.169.254', port: 80 };
const at = ({ namespace, address }: TestPod): Destination => ({ name: namespace, host: address, port: testPort });

/** Namespaces that are tried at the same time. */
const CONCURRENCY = 5;

export const connections: SecurityTest = {
  id: 'connections',
  why: 'Without network policies, a pod that was taken over reaches Vault and all other pods.',
  run: async (cluster) => {
    const { kubectl, environment } = cluster;
    // Our policies do not decide who reaches an existing Vault.
    const toVault = (from: TestPod, allowed: boolean): Connection[] =>
      environment.existing.vault ? [] : [{ from, to: vault, allowed }];
    const open = await cluster.createNamespace('open');
    const [stranger, other] = await Promise.all([cluster.startPod(open, 'first'), cluster.startPod(open, 'second')]);
    // The connections that work show that a policy is the reason for the others.
    const problems = await problemsOf(kubectl, [
      { from: other, to: at(stranger), allowed: true },
      ...toVault(stranger, false),
    ]);
    const namespaces = Object.keys(environment.namespaces);
    const clients = cluster.stacks
      .flatMap((stack) => stack.resources('kubernetes_namespace_v1'))
      .flatMap(({ config }) => blocks(config['metadata']))
      .filter(({ labels }) => blocks(labels)[0]?.['vault-client'])
      .map(({ name }) => name);
    const tryNamespace = async (name: string): Promise<string[]> => {
      const pod = await cluster.startPod(name, 'connections');
      const found = await problemsOf(kubectl, [
        { from: pod, to: dns, allowed: true },
        ...toVault(pod, clients.includes(name)),
        { from: pod, to: metadataService, allowed: false },
        { from: pod, to: at(stranger), allowed: false },
        { from: stranger, to: at(pod), allowed: false },
      ]);
      await kubectl.run('delete', pod.name, '-n', name);
      return found;
    };
    const limit = pLimit(CONCURRENCY);
    // After a failure, no more pods must start.
    const tried = await Promise.all(namespaces.map((name) => limit(tryNamespace, name))).finally(limit.clearQueue);
    problems.push(...tried.flat());
    const parts = environment.existing.vault ? 'platform' : 'platform vault-server';
    const fix = `run npx strongroom apply ${environment.name} ${parts}, and look for policies of others: kubectl get networkpolicies -A`;
    if (problems.length > 0) return failure(problems.join(', '), fix);
    return ok(
      `closed to other namespaces: ${[homeNamespace(environment), ...Object.keys(environment.namespaces)].join(', ')}`,
    );
  },
};

async function problemsOf(kubectl: Kubectl, expected: readonly Connection[]): Promise<string[]> {
  const outcomes = await Promise.all(expected.map((connection) => tryConnection(kubectl, connection)));
  return outcomes.flatMap(({ problem }) => problem ?? []);
}

/** Retries an unexpected outcome, because policies apply some seconds after a pod starts. */
async function tryConnection(kubectl: Kubectl, connection: Connection): Promise<Outcome> {
  const { from, to, allowed } = connection;
  const problem = `${from.namespace} ${allowed ? 'cannot' : 'can'} connect to ${to.name}`;
  const last = await poll(
    async () => ((await connects(kubectl, connection)) === allowed ? connection : problem),
    20,
    5,
  );
  return { ...(typeof last === 'string' && { problem: last }) };
}

function connects(kubectl: Kubectl, { from, to }: Connection): Promise<boolean> {
  return kubectl.run('exec', '-n', from.namespace, from.name, '--', 'nc', '-z', '-w', '3', to.host, `${to.port}`).then(
    () => true,
    (error: Error) => (error.message.endsWith('exit code 1') ? false : Promise.reject(error)),
  );
}

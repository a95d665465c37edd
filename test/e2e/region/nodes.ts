import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ListrTask } from 'listr2';
import { kubernetes } from '../../../config/versions';
import type { Node } from '../../../region/node';
import { platform } from '../../../stacks/names';
import { readAutopilot } from '../../../toolkit/clients/autopilot';
import { poll } from '../../../toolkit/poll';
import type { Results } from '../results';
import type { RegionRun } from './region-run';
import { whileWriting } from './writer';

const inVault = `--namespace=${platform.vaultNamespace}`;

/** Nodes, zones and the API server go away, while a client writes to Vault. */
export function nodes(run: RegionRun, results: Results): ListrTask[] {
  const { region } = run;
  return [
    results.check('a drain evicts a pod of Vault, and the disruption budget refuses a second one', () =>
      whileWriting(run, async () => {
        const [first = '', second = ''] = vaultNodes(run).map(({ props }) => props.name);
        await drain(run, first, '10m');
        const refusal = await drain(run, second, '20s').catch((error: Error) => error.message);
        await run.kubectl('uncordon', first, second);
        if (!refusal?.includes('disruption budget')) throw new Error(refusal ?? `${second} was drained too`);
        await untilHealthy(run);
      }),
    ),
    results.check('the node with the leader is lost: another pod leads, and a new node gets the volume', () =>
      whileWriting(run, async () => {
        const node = await leaderNode(run);
        node.stop();
        await region.replace(node);
        await untilHealthy(run);
      }),
    ),
    results.check('the zone with the leader is cut off until Kubernetes gives it up', () =>
      whileWriting(run, async () => {
        const { name, zone } = (await leaderNode(run)).props;
        const givenUp = ['wait', `node/${name}`, '--for=condition=Ready=Unknown', '--timeout=10m'];
        await region.withoutZone(zone, () => run.kubectl(...givenUp));
        await untilHealthy(run);
      }),
    ),
    results.check('the API server is unreachable for a minute: Vault answers all the time', () =>
      whileWriting(run, async (acknowledged) => {
        await region.without('apiServer', async () => {
          await sleep(30_000);
          const before = acknowledged().length;
          await sleep(30_000);
          if (acknowledged().length === before) throw new Error('Vault acknowledged no write for half a minute');
        });
        await untilHealthy(run);
      }),
    ),
    results.check('a new node image replaces all nodes, one after the other', () =>
      whileWriting(run, async () => {
        const before = region.nodes;
        await changeNodeImage(run);
        const kept = before.filter((node) => region.nodes.includes(node));
        if (kept.length > 0) throw new Error(`${kept.map(({ props }) => props.name)} were not replaced`);
        await untilHealthy(run);
      }),
    ),
  ];
}

export function vaultNodes({ region }: RegionRun): readonly Node[] {
  return region.nodes.filter(({ props }) => props.labels['dedicated'] === 'vault');
}

function drain(run: RegionRun, node: string, timeout: string): Promise<string> {
  return run.kubectl('drain', node, '--ignore-daemonsets', '--delete-emptydir-data', `--timeout=${timeout}`);
}

/** Waits until Vault can lose a node. */
export async function untilHealthy(run: RegionRun): Promise<void> {
  const healthy = await poll(
    async () => {
      const state = await readAutopilot(await run.connect(run.root.token));
      return state.healthy && state.failureTolerance > 0 ? state : 'Vault cannot lose a node';
    },
    900,
    1,
  );
  if (typeof healthy === 'string') throw new Error(healthy);
  await run.kubectl('wait', 'pods', inVault, '--selector=component=server', '--for=condition=Ready', '--timeout=10m');
}

/** Returns the node of the leader, in a zone without the cluster's DNS, which `local` has only once. */
async function leaderNode(run: RegionRun): Promise<Node> {
  const found = await poll(
    async () => {
      const name = '--output=jsonpath={.items[*].spec.nodeName}';
      const leader = await run.kubectl('get', 'pods', inVault, '--selector=vault-active=true', name);
      const node = vaultNodes(run).find(({ props }) => props.name === leader);
      if (!node) return 'There is no single leader';
      const others = run.region.nodes.filter((one) => !vaultNodes(run).includes(one));
      if (others.every(({ props }) => props.zone !== node.props.zone)) return node;
      await run.root.expect('PUT', 'sys/step-down');
      return `The leader stays in ${node.props.zone}`;
    },
    600,
    5,
  );
  if (typeof found === 'string') throw new Error(found);
  return found;
}

/** Applies the stack of the cluster with a newer release of the node image. */
async function changeNodeImage(run: RegionRun): Promise<void> {
  const { nodeImage } = kubernetes[run.environment.cluster.kubernetesVersion];
  const stack = run.stack('cluster');
  const file = join(stack.directory, 'cdk.tf.json');
  const newer = nodeImage.replace(/\d+$/, (date) => String(Number(date) + 1));
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(nodeImage, newer));
  await run.terraform().apply(stack);
}

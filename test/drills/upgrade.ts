import { join } from 'node:path';
import { compareVersions } from '../../config/compare-versions';
import { findPreviousVault, findVault } from '../../region/tools';
import { nodeHealth, type RaftNode, rollingRestart } from '../../toolkit/operate/roll/rolling-restart';
import { openSnapshot } from '../../toolkit/operate/snapshot/archive';
import type { Tool } from '../../toolkit/toolchain/tool';
import { type Say, Skip } from '../e2e/results';
import { type Contents, contentsOf, fillVault, issueCertificate, refuseDifferences } from '../e2e/vault-contents';
import type { Drill } from './drill';
import { describeLoad, underLoad } from './traffic';
import { World } from './world';

const SECRETS = 1_000;

export const upgrade: Drill = {
  name: 'upgrade',
  steps: `Deploy a newer Vault to three nodes with ${SECRETS.toLocaleString('en')} secrets, and run the steps of strongroom roll under load. Then deploy the older Vault again.`,
  expected:
    'It takes a snapshot, then restarts the standbys, then the leader, and never two nodes at a time. All data is kept, and no acknowledged write is lost. It refuses to downgrade, and restarts nothing.',
  async run({ logFolder }, say) {
    const [older, newer] = await versions();
    let deployed = older;
    const vault: Tool = {
      ...older,
      // Looked up by each start of a node, as a pod is made with the image that is deployed by then.
      get command() {
        return deployed.command;
      },
    };
    const world = await World.start(join(logFolder, 'upgrade'), say, vault);
    try {
      say(`${SECRETS} secrets`);
      const [token] = await fillVault(await world.vault(), SECRETS);
      const before = await contentsOf(await world.vault());
      deployed = newer;
      const { result, load } = await underLoad(world, () => rollForward(world, older, newer, say));
      await compare(world, before, token!);
      deployed = older;
      const refusal = await rollBack(world, older, newer);
      return {
        happened: `From ${older.version} to ${newer.version}, in this order: ${result.done.join(', ')}. ${before.size.toLocaleString('en')} items were kept. ${load.failed} of ${load.written + load.read} requests failed (our aim: 0.1 % at most). ${describeLoad(load)} Downgrade: '${refusal}'.`,
        figures: [
          { what: 'three nodes upgraded', seconds: [result.seconds], claims: [{ by: 'our aim', seconds: 30 }] },
        ],
      };
    } finally {
      await world.stop();
    }
  },
};

/** @throws Skip where this machine has not both, or `vault` on PATH is no newer one. */
async function versions(): Promise<readonly [older: Tool, newer: Tool]> {
  const newer = await findVault();
  if ('sentence' in newer) throw new Skip(newer.sentence);
  const older = await findPreviousVault();
  if ('sentence' in older) throw new Skip(older.sentence);
  if (compareVersions(older.version, newer.version) < 0) return [older, newer];
  throw new Skip(`Vault ${newer.version} is not newer than vault-previous, which is ${older.version}`);
}

/** @throws Error unless a snapshot came first, and who led last. */
async function rollForward(world: World, older: Tool, newer: Tool, say: Say) {
  const led = await world.nodes.leader();
  const done: string[] = [];
  const takeSnapshot = async () => {
    await allRun(world, older);
    const archive = await (await world.vault()).transfer('GET', 'sys/storage/raft/snapshot');
    done.push('snapshot');
    return `index ${(await openSnapshot(archive)).index}`;
  };
  const nodes = guarded(world.cluster().nodes);
  const start = Date.now();
  done.push(...(await rollingRestart({ nodes, version: newer.version, takeSnapshot, log: say, timeoutSeconds: 60 })));
  const seconds = (Date.now() - start) / 1000;
  if (done[0] !== 'snapshot' || done.at(-1) !== led.name) throw new Error(`${led.name} led; done: ${done.join(', ')}`);
  await allRun(world, newer);
  return { done, seconds };
}

/** Its nodes refuse to be restarted while they lead, nobody does, or another is away. */
function guarded(nodes: readonly RaftNode[]): readonly RaftNode[] {
  const restart = async (node: RaftNode) => {
    const health = await nodeHealth(nodes);
    const away = health.find(({ state }) => state === 'sealed');
    if (away) throw new Error(`${node.name} is restarted while ${away.node.name} is sealed`);
    const leader = health.find(({ state }) => state === 'active')?.node;
    if (!leader || leader === node)
      throw new Error(`${node.name} is restarted while ${leader ? 'it' : 'nobody'} leads`);
    await node.restart();
  };
  return nodes.map((node) => ({
    name: node.name,
    isCurrent: () => node.isCurrent(),
    client: () => node.client(),
    restart: () => restart(node),
  }));
}

/** @throws Error unless every node does. */
async function allRun(world: World, { version }: Tool): Promise<void> {
  const health = await nodeHealth(world.cluster().nodes);
  const others = health.filter((one) => one.version !== version).map((one) => `${one.node.name} runs ${one.version}`);
  if (others.length > 0) throw new Error(`not all run ${version}: ${others.join(', ')}`);
}

/** @throws Error unless everything is as it was, its holder's token reads and is renewed, and the authority issues. */
async function compare(world: World, before: Contents, token: string): Promise<void> {
  refuseDifferences(withoutBuiltIns(before), withoutBuiltIns(await contentsOf(await world.vault())));
  const holder = await world.vault(token);
  await holder.expect('GET', 'snapshot-drill/0');
  await holder.expect('POST', 'auth/token/renew-self', { body: {} });
  await issueCertificate(await world.vault());
}

/** Leaves out what comes with Vault: the versions of its plugins, the settings of `identity/`, and the mount and the policy that Vault 2 adds. */
function withoutBuiltIns(contents: Contents): Contents {
  const keep = (key: string, value: unknown) =>
    ['running_plugin_version', 'identity/', 'agent-registry/'].includes(key) ? undefined : value;
  const own = [...contents].filter(([path]) => path !== 'sys/policies/acl/default-ceiling');
  return new Map(own.map(([path, value]) => [path, JSON.parse(JSON.stringify(value, keep))]));
}

/** Whatever this restarted would run the older one. @returns why nothing was. */
async function rollBack(world: World, older: Tool, newer: Tool): Promise<string> {
  const { nodes } = world.cluster();
  const message = await rollingRestart({
    nodes,
    version: older.version,
    takeSnapshot: async () => '',
    log: () => {},
  }).then(
    () => 'nothing',
    (error: Error) => error.message,
  );
  if (!message.includes(`runs Vault ${newer.version}, but ${older.version} is deployed`)) {
    throw new Error(`it should not go back to ${older.version}, and says: ${message}`);
  }
  await allRun(world, newer);
  return message.split('. ')[0]!;
}

import { compareVersions } from '../../../config/compare-versions';
import { UserError } from '../../../constructs/user-error';
import { readAutopilot } from '../../clients/autopilot';
import type { VaultClient } from '../../clients/vault';
import { poll } from '../../poll';

/** A node of a Vault cluster: a pod, or a process of the local environment. */
export interface RaftNode {
  /** Name of the node, and its Raft node ID. */
  readonly name: string;
  /** Returns whether the node runs the deployed version and configuration. */
  isCurrent(): Promise<boolean>;
  /** Returns a client that connects to this node only, with the caller's token. */
  client(): Promise<VaultClient>;
  /** Restarts the node with the deployed version and configuration. The node can still be sealed afterwards. */
  restart(): Promise<void>;
}

/** Returns the health of each node. @throws UserError if a node does not answer. */
export function nodeHealth(nodes: readonly RaftNode[]) {
  return Promise.all(
    nodes.map(async (node) => {
      const answer = node.client().then((vault) => vault.health());
      const health = await answer.catch(({ message }: Error) => {
        throw new UserError(`${node.name} does not answer (${message})`);
      });
      return { node, ...health };
    }),
  );
}

/** Returns the health of a cluster. @throws UserError if the cluster cannot lose a node now. */
export async function clusterHealth(all: readonly RaftNode[]) {
  const nodes = await nodeHealth(all);
  const unavailable = nodes.find(({ state }) => state !== 'active' && state !== 'standby');
  if (unavailable) throw new UserError(`${unavailable.node.name} is ${unavailable.state}`);
  const leader = nodes.find(({ state }) => state === 'active')?.node;
  if (!leader) throw new UserError('the cluster has no leader');
  const { healthy, failureTolerance, servers } = await readAutopilot(await leader.client());
  const unhealthy = servers.find((server) => !server.healthy)?.name ?? (healthy ? undefined : 'the cluster');
  if (unhealthy) throw new UserError(`autopilot reports that ${unhealthy} is unhealthy`);
  const nonVoter = all.find(({ name }) => !servers.some((server) => server.name === name && server.voter));
  if (nonVoter) throw new UserError(`${nonVoter.name} is not a voter`);
  if (failureTolerance < 1) throw new UserError('the failure tolerance is 0');
  return { nodes, leader, failureTolerance };
}

/**
 * Returns the health of a cluster after the restart of a node.
 *
 * The state of autopilot can be older than the restart. So the Raft index of the node is compared with the leader's too.
 *
 * @throws UserError if the cluster cannot lose a node now, or the node has not received all data yet.
 */
export async function healthAfterRestart(nodes: readonly RaftNode[], restarted: RaftNode) {
  const health = await clusterHealth(nodes);
  const [leader, node] = [await health.leader.client(), await restarted.client()];
  // Vault's "committed" index counts entries of Raft itself, which no node ever applies.
  const { raft_applied_index: target } = await leader.expect('GET', 'sys/leader');
  const { raft_applied_index: applied } = await node.expect('GET', 'sys/leader');
  if (applied >= target) return health;
  throw new UserError(`${restarted.name} is ${target - applied} Raft entries behind the leader`);
}

type PlanProps = Omit<RollingRestartProps, 'takeSnapshot'>;

/**
 * Waits until the cluster can lose a node. After many writes, autopilot reports a standby as unhealthy until its next update.
 *
 * @returns the health of the cluster, or why it cannot lose a node.
 */
async function settledHealth({ nodes, log, timeoutSeconds = 30 }: Omit<PlanProps, 'version'>) {
  const health = await clusterHealth(nodes).catch(({ message }: Error) => message);
  if (typeof health !== 'string') return health;
  const seconds = Math.min(timeoutSeconds, 30);
  log(`Waiting up to ${seconds} s, because ${health}`);
  return poll(() => clusterHealth(nodes), seconds);
}

/**
 * Returns the nodes to restart in their order, and the health of the cluster.
 *
 * @throws UserError if the cluster cannot lose a node, or a node runs a newer version.
 */
export async function planRestart(props: PlanProps) {
  const { nodes, version } = props;
  const health = await settledHealth(props);
  if (typeof health === 'string') {
    throw new UserError(`Nothing was restarted: ${health}. Repair the cluster, then run this command again.`);
  }
  const newer = health.nodes.find((node) => compareVersions(version, node.version) < 0);
  if (newer) {
    throw new UserError(
      `Nothing was restarted: ${newer.node.name} runs Vault ${newer.version}, but ${version} is deployed. ` +
        `An older version may not be able to read the data. Deploy ${newer.version} or newer.`,
    );
  }
  const current = await Promise.all(nodes.map((node) => node.isCurrent()));
  const pending = nodes.filter((_, index) => !current[index]);
  const standbys = pending.filter((node) => node !== health.leader);
  return { health, pending: [...standbys, ...pending.filter((node) => node === health.leader)] };
}

export interface RollingRestartProps {
  readonly nodes: readonly RaftNode[];
  /** Deployed version of Vault. */
  readonly version: string;
  /** Saves the data of Vault before the first restart. */
  readonly takeSnapshot: () => Promise<unknown>;
  /** Receives a line for each step. */
  readonly log: (line: string) => void;
  /** Time that a restarted node may take to become healthy. @default 180 */
  readonly timeoutSeconds?: number;
}

/**
 * Restarts all nodes that do not run the deployed version and configuration: standbys first, the leader last.
 *
 * No node is ever removed from the Raft cluster. It could not rejoin with its data (hashicorp/vault#31732).
 *
 * @returns the names of the restarted nodes.
 * @throws UserError as {@link planRestart}, or if a node does not become healthy. No other node is restarted then.
 */
export async function rollingRestart(props: RollingRestartProps): Promise<readonly string[]> {
  const { nodes, takeSnapshot, log, timeoutSeconds = 180 } = props;
  const { pending } = await planRestart(props);
  if (pending.length > 0) await takeSnapshot();
  const restarted: RaftNode[] = [];
  while (restarted.length < pending.length) {
    // The leader can change at any time.
    const health = await settledHealth({ nodes, log });
    if (typeof health === 'string') throw new UserError(`Stopped: ${health}. ${again}`);
    const left = pending.filter((node) => !restarted.includes(node));
    const next = left.find((node) => node !== health.leader) ?? health.leader;
    if (next === health.leader) await stepDown(nodes, next, log);
    log(`${next.name}: restarting`);
    const start = Date.now();
    await next.restart();
    const recovery = await poll(() => healthAfterRestart(nodes, next), timeoutSeconds);
    if (typeof recovery === 'string') {
      throw new UserError(`Stopped at ${next.name}: ${timeoutSeconds} s after its restart, ${recovery}. ${again}`);
    }
    log(`${next.name}: healthy after ${((Date.now() - start) / 1000).toFixed(1)} s`);
    restarted.push(next);
  }
  return restarted.map(({ name }) => name);
}

const again =
  'Repair the cluster, then run this command again. It continues with the nodes that have not been restarted.';

/** Moves the leadership to a standby. All standbys run the deployed version by now, so no older version becomes the leader. */
export async function stepDown(
  nodes: readonly RaftNode[],
  leader: RaftNode,
  log: (line: string) => void,
): Promise<void> {
  const vault = await leader.client();
  await vault.expect('PUT', 'sys/step-down');
  const successor = await poll(async () => {
    const active = (await nodeHealth(nodes)).find(({ state, node }) => state === 'active' && node !== leader);
    return active?.node ?? 'the cluster has no other leader';
  }, 30);
  if (typeof successor === 'string') {
    throw new UserError(`Stopped at ${leader.name}: 30 s after its step-down, ${successor}. ${again}`);
  }
  log(`${leader.name}: stepped down, ${successor.name} is the leader`);
}

import { UserError } from '../../../constructs/user-error';
import { podNames } from '../../../constructs/vault-server/names';
import { type RaftNode, stepDown } from '../roll/rolling-restart';
import { leaderAmong, peersOf, type RaftClusterProps, removePeer, untilHealthy } from './raft-cluster';
import type { Servers } from './servers';
import { nextMove } from './size';

export interface FewerNodesProps extends RaftClusterProps {
  readonly servers: RaftClusterProps['servers'] & Pick<Servers, 'scaleTo' | 'discardVolumes' | 'zonesOf' | 'move'>;
  /** All pods of the StatefulSet, by ordinal. */
  readonly pods: readonly RaftNode[];
  /** Pods that are gone. They may still be voters. */
  readonly gone: readonly string[];
  /** Number of pods that stay. */
  readonly nodes: number;
}

/**
 * Removes the last pods, one at a time. Each leaves the Raft cluster before it stops, and only while all others are healthy, so that
 * the cluster can always lose one more. A second run continues an interrupted one.
 */
export async function removeNodes(props: FewerNodesProps): Promise<void> {
  const { servers, pods, gone, nodes, log } = props;
  for (const pod of gone) {
    const leader = await leaderAmong(pods);
    if ((await peersOf(leader)).includes(pod)) await removePeer(leader, pod);
    await servers.discardVolumes(pod);
  }
  for (let count = pods.length; count > nodes; count--) {
    const present = pods.slice(0, count);
    // The last pod that leaves is the spare voter during a move.
    if (count === nodes + 1) await spread(props, present);
    const last = present.at(-1)!;
    await leave(props, present, last);
    await servers.scaleTo(count - 1);
    await servers.discardVolumes(last.name);
    log(`${last.name}: removed`);
  }
  await untilHealthy(props, pods.slice(0, nodes));
}

async function spread(props: FewerNodesProps, present: readonly RaftNode[]): Promise<void> {
  const { servers, nodes, log } = props;
  for (let moves = 0; ; moves++) {
    const { ofPods, all } = await servers.zonesOf(podNames(nodes));
    const move = nextMove(ofPods, all);
    if (!move) return;
    const { pod, zone } = move;
    if (moves === nodes) throw new UserError(`Stopped: ${pod} does not start in ${zone}. Check the nodes there.`);
    log(`${pod}: moving to ${zone}, which would have too few servers`);
    await leave(props, present, present.find(({ name }) => name === pod)!);
    await servers.move(pod, zone);
    await untilHealthy(props, present);
  }
}

/** Takes a pod out of the Raft cluster, unless an earlier run has. */
async function leave(props: FewerNodesProps, present: readonly RaftNode[], pod: RaftNode): Promise<void> {
  const { servers, log } = props;
  const peers = await servers.until(async () => peersOf(await leaderAmong(present)));
  if (!peers.includes(pod.name)) return;
  const { leader } = await untilHealthy(props, present);
  if (leader === pod) await stepDown(present, pod, log);
  await removePeer(await leaderAmong(present), pod.name);
  log(`${pod.name}: left the Raft cluster`);
}

import { UserError } from '../../../constructs/user-error';
import { REMOVED, type VaultClient } from '../../clients/vault';
import { clusterHealth, nodeHealth, type RaftNode } from '../roll/rolling-restart';
import type { Servers } from './servers';

export interface RaftClusterProps {
  readonly servers: Pick<Servers, 'until' | 'restartWithoutLog'>;
  readonly log: (line: string) => void;
}

/**
 * Waits until the cluster can lose a node, and repairs pods that have joined it and believe that they were removed. Vault does that to a new
 * node that replays a log from before its time, and keeps the mark in the log's file.
 *
 * @see https://github.com/hashicorp/vault/issues/32099
 */
export function untilHealthy({ servers, log }: RaftClusterProps, pods: readonly RaftNode[]) {
  return servers.until(async () => {
    const peers = await peersOf(await leaderAmong(pods));
    // In order, and only while every pod before it answers: one restart at a time.
    for (const pod of pods.filter(({ name }) => peers.includes(name))) {
      if ((await (await pod.client()).call('GET', 'sys/health')).status !== REMOVED) continue;
      log(`${pod.name}: is a member, but reports that it was removed. Restarting it without its Raft log`);
      await servers.restartWithoutLog(pod);
      return `${pod.name} was restarted`;
    }
    return clusterHealth(pods);
  });
}

/** Works while other pods do not answer. */
export async function leaderAmong(pods: readonly RaftNode[]): Promise<VaultClient> {
  const answers = await Promise.allSettled(pods.map((pod) => nodeHealth([pod])));
  const all = answers.flatMap((one) => (one.status === 'fulfilled' ? one.value : []));
  const leader = all.find(({ state }) => state === 'active');
  if (!leader) throw new UserError('the cluster has no leader');
  return leader.node.client();
}

/** The state of autopilot can be seconds old. This is not. */
export async function peersOf(leader: VaultClient): Promise<readonly string[]> {
  const { data } = await leader.expect('GET', 'sys/storage/raft/configuration');
  return data.config.servers.map((server: { readonly node_id: string }) => server.node_id);
}

export async function removePeer(leader: VaultClient, pod: string): Promise<void> {
  await leader.expect('POST', 'sys/storage/raft/remove-peer', { body: { server_id: pod } });
}

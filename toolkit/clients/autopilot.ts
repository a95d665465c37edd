import type { VaultClient } from './vault';

/** State of the Raft cluster. */
export interface AutopilotState {
  readonly healthy: boolean;
  /** Number of servers that can fail without loss of the quorum. */
  readonly failureTolerance: number;
  readonly leader: string;
  readonly servers: readonly {
    /** Raft node ID, which is the name of the pod. */
    readonly name: string;
    readonly voter: boolean;
    readonly healthy: boolean;
  }[];
}

/**
 * Reads the state of autopilot. It can be several seconds old.
 *
 * @throws VaultRefusal if Vault has no leader, or the token has no permission.
 * @see https://developer.hashicorp.com/vault/api-docs/system/storage/raftautopilot
 */
export async function readAutopilot(vault: VaultClient): Promise<AutopilotState> {
  const { data } = await vault.expect('GET', 'sys/storage/raft/autopilot/state');
  const servers: readonly { readonly id: string; readonly status: string; readonly healthy: boolean }[] = Object.values(
    data.servers ?? {},
  );
  return {
    healthy: data.healthy,
    failureTolerance: data.failure_tolerance,
    leader: data.leader,
    servers: servers.map(({ id, status, healthy }) => ({
      name: id,
      voter: status === 'leader' || status === 'voter',
      healthy,
    })),
  };
}

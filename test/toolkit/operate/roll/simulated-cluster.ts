import type { RaftNode } from '../../../../toolkit/operate/roll/rolling-restart';
import { type Request, vaultStub } from '../../../cli/vault-stub';

interface Simulated {
  version: string;
  sealed: boolean;
  silent: boolean;
  voter: boolean;
  healthy: boolean;
  index: number;
  current: boolean;
}

/** Nodes that answer as Vault does. The end-to-end run tests real ones. */
export class SimulatedCluster {
  readonly version = '2.0.4';
  readonly nodes: readonly RaftNode[];
  readonly states = new Map<string, Simulated>();
  /** Actions in their order. */
  readonly done: string[] = [];
  /** Nodes that have left the Raft cluster. */
  readonly removed = new Set<string>();
  /** Nodes that report that they have. */
  readonly marked = new Set<string>();
  leader = 'vault-0';
  failureTolerance = 1;
  /** Changes the state of a node after its restart. */
  afterRestart: (state: Simulated) => void = () => {};
  private readonly stubs: Promise<Awaited<ReturnType<typeof vaultStub>>>[] = [];

  constructor(count = 3) {
    this.nodes = Array.from({ length: count }, (_, ordinal) => this.node(`vault-${ordinal}`));
  }

  state(name: string): Simulated {
    return this.states.get(name)!;
  }

  async stop(): Promise<void> {
    for (const stub of this.stubs) await (await stub).stop();
  }

  private node(name: string): RaftNode {
    const state: Simulated = {
      ...{ version: '2.0.3', sealed: false, silent: false, voter: true, healthy: true, index: 100, current: false },
    };
    this.states.set(name, state);
    const stub = vaultStub((request) => this.answer(name, request));
    this.stubs.push(stub);
    return {
      name,
      isCurrent: async () => state.current,
      client: async () => (await stub).vault,
      restart: async () => {
        this.done.push(`restart ${name}`);
        Object.assign(state, { version: this.version, current: true });
        this.afterRestart(state);
      },
    };
  }

  private answer(name: string, { line, body }: Request) {
    const state = this.state(name);
    if (state.silent) return { status: 500 };
    if (this.marked.has(name) && line.startsWith('GET sys/health')) return { status: 530 };
    const answers: Readonly<Record<string, () => object>> = {
      'GET sys/health?standbyok=true&perfstandbyok=true': () =>
        state.sealed ? { status: 503 } : { version: state.version, standby: name !== this.leader },
      // The first entry of a new leader is committed, but never applied.
      'GET sys/leader': () => ({ raft_committed_index: state.index + 1, raft_applied_index: state.index }),
      'GET sys/storage/raft/autopilot/state': () => ({ data: this.autopilot() }),
      'GET sys/storage/raft/configuration': () => ({
        data: { config: { servers: Object.keys(this.autopilot().servers).map((node_id) => ({ node_id })) } },
      }),
      'POST sys/storage/raft/remove-peer': () => {
        this.done.push(`remove ${body.server_id}`);
        this.removed.add(body.server_id);
        return {};
      },
      'PUT sys/step-down': () => {
        this.done.push(`step-down ${name}`);
        this.leader = [...this.states.keys()].find((other) => other !== name)!;
        return {};
      },
    };
    return answers[line]?.();
  }

  private autopilot() {
    const states = [...this.states].filter(([name]) => !this.removed.has(name));
    return {
      healthy: states.every(([, { healthy }]) => healthy),
      failure_tolerance: this.failureTolerance,
      leader: this.leader,
      servers: Object.fromEntries(
        states.map(([id, { voter, healthy }]) => {
          const status = id === this.leader ? 'leader' : voter ? 'voter' : 'non-voter';
          return [id, { id, healthy, status }];
        }),
      ),
    };
  }
}

import { RaftAutopilot as RaftAutopilotResource } from '@cdktf/provider-vault/lib/raft-autopilot';
import { Construct } from 'constructs';
import { z } from 'zod';
import { checkProps, newId, type PropSchemas } from '../props';

export interface RaftAutopilotProps {
  /** Voters of the cluster when all nodes are healthy. */
  readonly nodes: 3 | 5;
}

const schema = z.strictObject({ nodes: z.literal([3, 5]) } satisfies PropSchemas<RaftAutopilotProps>);

/**
 * Removes nodes that no longer exist from the Raft cluster. A node is removed after a day without contact, if at least `nodes` voters remain.
 *
 * @see https://developer.hashicorp.com/vault/docs/concepts/integrated-storage/autopilot
 * @example
 * new RaftAutopilot(scope, 'autopilot', { nodes: 3 });
 */
export class RaftAutopilot extends Construct {
  constructor(scope: Construct, id: string, props: RaftAutopilotProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    new RaftAutopilotResource(this, 'Resource', {
      cleanupDeadServers: true,
      minQuorum: props.nodes,
      deadServerLastContactThreshold: '24h0m0s',
      lastContactThreshold: '10s',
      // Standbys report their progress every five seconds. With a limit of 250, 50 entries a second make them unhealthy (docs/drills.md).
      maxTrailingLogs: 1000,
      serverStabilizationTime: '10s',
    });
  }
}

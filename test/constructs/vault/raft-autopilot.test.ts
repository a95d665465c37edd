import { RaftAutopilot } from '../../../constructs/vault/raft-autopilot';
import { Template } from '../../template';

test.each([3, 5] as const)('a cluster of %i removes dead servers, but keeps its quorum', (nodes) => {
  const template = Template.of((stack) => {
    new RaftAutopilot(stack, 'autopilot', { nodes });
  });
  expect(template.resource('vault_raft_autopilot')).toMatchObject({
    cleanup_dead_servers: true,
    min_quorum: nodes,
  });
});

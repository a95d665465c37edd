import type { EngineKind } from '../kind';

export const agentRegistry: EngineKind = {
  type: 'agent_registry',
  builtIn: true,
  escalations: {},
};

import type { EngineKind } from '../kind';

export const cubbyhole: EngineKind = {
  type: 'cubbyhole',
  builtIn: true,
  escalations: {},
};

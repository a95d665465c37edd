import type { EngineKind } from '../kind';

export const transform: EngineKind = {
  type: 'transform',
  enterprise: true,
  mountArgument: 'path',
  resources: {
    vault_transform_alphabet: {},
    vault_transform_role: {},
    vault_transform_template: {},
    vault_transform_transformation: {},
  },
};

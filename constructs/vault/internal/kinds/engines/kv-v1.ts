import type { EngineKind } from '../kind';

export const kvV1: EngineKind = {
  type: 'kv-v1',
  isLocal: true,
  otherTypes: ['kv', 'generic'],
  kvVersion: 1,
  // Every path is a secret, also `config` and `roles/app`.
  escalations: {},
  rules: {},
};

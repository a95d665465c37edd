import type { EngineKind } from '../kind';
import { unchanged } from '../local';

export const kvV2: EngineKind = {
  type: 'kv-v2',
  isLocal: true,
  isLocalPath: (path) => path.startsWith('metadata/'),
  otherTypes: ['generic-v2'],
  kvVersion: 2,
  mountArgument: 'mount',
  resources: {
    vault_kv_secret_backend_v2: { path: 'config', analysed: true, local: unchanged },
    vault_kv_secret_v2: { path: 'data', name: 'name', noun: 'secret', analysed: true, secretArguments: ['data_json'] },
  },
  escalations: {},
  rules: {
    read: { config: ['read'] },
    write: { config: ['create', 'update'], 'metadata/*': ['create', 'update'] },
    repair: { 'metadata/*': ['delete'] },
    metadata: { 'metadata/*': ['read', 'list'] },
    fieldNames: { 'subkeys/*': ['read'] },
  },
  imported: { config: 'config', hasSecrets: true },
};

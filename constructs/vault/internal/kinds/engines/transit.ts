import type { EngineKind } from '../kind';
import { unchanged } from '../local';
import { read, readsFolders, update } from '../paths';
import { addSecond, applyAsBreakGlass } from '../steps';

export const transit: EngineKind = {
  type: 'transit',
  isLocal: true,
  resources: {
    vault_transit_secret_backend_key: {
      path: 'keys',
      name: 'name',
      noun: 'key',
      analysed: true,
      setsPermissions: true,
      protection: 'prevent_destroy',
      fixed: [
        {
          names: ['type', 'derived', 'convergent_encryption'],
          why: 'Terraform would replace the key, and nothing could decrypt its data.',
          steps: addSecond('key'),
        },
      ],
      removal: (id) => [
        'Encrypt its data with another key. Nobody can decrypt it afterwards.',
        `As break-glass, allow the deletion: vault write ${id}/config deletion_allowed=true`,
        applyAsBreakGlass,
      ],
      // The real key can have been rotated. A new key has only version 1.
      local: (config, { id, added }) => ({
        config: added.has(id) ? config : { ...config, min_decryption_version: 1, min_encryption_version: 0 },
      }),
    },
    vault_transit_secret_cache_config: { path: 'cache-config', analysed: true, local: unchanged },
  },
  escalations: {
    'export encryption keys that are exportable': read('export/+/+', 'export/+/+/+', 'backup/+'),
    'make encryption keys exportable or deletable': update('keys/+/config'),
    'replace encryption keys with its own': update('restore', 'restore/+', 'keys/+/import', 'keys/+/import_version'),
  },
  rules: {
    read: { ...readsFolders('keys'), 'config/keys': ['read'] },
    write: { 'keys/+': ['create', 'update'], 'keys/+/config': ['update'], 'config/keys': ['update'] },
    repair: { 'keys/+': ['delete'] },
  },
  imported: { items: 'keys' },
};

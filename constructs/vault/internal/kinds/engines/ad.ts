import type { EngineKind } from '../kind';

export const ad: EngineKind = {
  type: 'ad',
  defaultPath: 'ad',
  mountedBy: {
    vault_ad_secret_backend: { argument: 'backend' },
  },
  resources: {
    vault_ad_secret_library: {},
    vault_ad_secret_role: { setsPermissions: true },
  },
};

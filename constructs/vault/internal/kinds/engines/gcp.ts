import type { EngineKind } from '../kind';

export const gcp: EngineKind = {
  type: 'gcp',
  defaultPath: 'gcp',
  mountedBy: {
    vault_gcp_secret_backend: {},
  },
  resources: {
    vault_gcp_secret_impersonated_account: {},
    vault_gcp_secret_roleset: { path: 'roleset', name: 'roleset', noun: 'role set', setsPermissions: true },
    vault_gcp_secret_static_account: {},
  },
};

import type { EngineKind } from '../kind';

export const kmip: EngineKind = {
  type: 'kmip',
  enterprise: true,
  mountArgument: 'path',
  mountedBy: {
    vault_kmip_secret_backend: {},
  },
  resources: {
    vault_kmip_secret_ca_generated: {},
    vault_kmip_secret_ca_imported: {},
    vault_kmip_secret_listener: {},
    vault_kmip_secret_role: { setsPermissions: true },
    vault_kmip_secret_scope: {},
  },
};

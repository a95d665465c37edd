import type { EngineKind } from '../kind';
import { engineRole } from '../roles';

export const spiffe: EngineKind = {
  type: 'spiffe',
  enterprise: true,
  mountArgument: 'mount',
  resources: {
    vault_spiffe_secret_backend_config: {},
    // Deployed addresses follow from this identity, although it can differ from the path in Vault.
    vault_spiffe_secret_backend_role: {
      ...engineRole,
      identity: (read) => `${read([], 'spiffe')}/roles/${read('name')}`,
    },
  },
};

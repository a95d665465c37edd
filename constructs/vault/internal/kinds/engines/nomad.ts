import type { EngineKind } from '../kind';

export const nomad: EngineKind = {
  type: 'nomad',
  defaultPath: 'nomad',
  mountedBy: {
    vault_nomad_secret_backend: { argument: 'backend' },
  },
  resources: {
    // Deployed addresses follow from this identity, although it can differ from the path in Vault.
    vault_nomad_secret_role: {
      path: 'role',
      name: 'role',
      identity: (read) => `${read('backend', 'nomad')}/roles/${read('role')}`,
      noun: 'role',
      setsPermissions: true,
    },
  },
};

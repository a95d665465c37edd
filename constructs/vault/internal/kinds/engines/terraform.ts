import type { EngineKind } from '../kind';

export const terraform: EngineKind = {
  type: 'terraform',
  defaultPath: 'terraform',
  mountedBy: {
    vault_terraform_cloud_secret_backend: { argument: 'backend' },
  },
  resources: {
    vault_terraform_cloud_secret_creds: { storesSecret: true },
    // Deployed addresses follow from this identity, although it can differ from the path in Vault.
    vault_terraform_cloud_secret_role: {
      path: 'roles',
      name: 'name',
      identity: (read) => `${read('backend', 'terraform_cloud')}/roles/${read('name')}`,
      noun: 'role',
      setsPermissions: true,
    },
  },
};

import type { EngineKind } from '../kind';
import { readsFolders, update, writesFolders } from '../paths';
import { engineRole, staticRole } from '../roles';
import { replacing } from '../steps';

export const azure: EngineKind = {
  type: 'azure',
  planNeedsMount: true,
  defaultPath: 'azure',
  mountedBy: {
    vault_azure_secret_backend: {
      fixed: [replacing('secrets engine', 'subscription_id')],
      seeded: () => ({ prefix: 'client', rotate: 'rotate-root' }),
      calls: ({ path = 'azure' }) =>
        ['login.microsoftonline.com', 'graph.microsoft.com', 'management.azure.com'].map((address) => ({
          address,
          purpose: `credentials from ${path}`,
        })),
    },
  },
  resources: {
    vault_azure_secret_backend_role: { ...engineRole, name: 'role' },
    vault_azure_secret_backend_static_role: { ...staticRole, name: 'role', writeOnlyArguments: ['client_secret'] },
  },
  escalations: {
    "get credentials with any permission of Vault's Azure application": update('roles/+'),
    "replace Vault's Azure credentials": update('config'),
  },
  rules: {
    read: { config: ['read'], ...readsFolders('roles', 'static-roles') },
    write: { config: ['create', 'update'], ...writesFolders('roles', 'static-roles') },
  },
};

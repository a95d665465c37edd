import type { EngineKind } from '../kind';

export const mongodbatlas: EngineKind = {
  type: 'mongodbatlas',
  mountArgument: 'mount',
  resources: {
    vault_mongodbatlas_secret_backend: { path: 'config' },
    vault_mongodbatlas_secret_role: { setsPermissions: true },
  },
};

import type { EngineKind } from '../kind';
import { engineRole } from '../roles';

export const kubernetes: EngineKind = {
  type: 'kubernetes',
  mountedBy: {
    vault_kubernetes_secret_backend: {},
  },
  resources: {
    vault_kubernetes_secret_backend_role: engineRole,
  },
};

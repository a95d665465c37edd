import type { EngineKind } from '../kind';
import { engineRole } from '../roles';

export const consul: EngineKind = {
  type: 'consul',
  defaultPath: 'consul',
  mountedBy: {
    vault_consul_secret_backend: {},
  },
  resources: {
    vault_consul_secret_backend_role: engineRole,
  },
};

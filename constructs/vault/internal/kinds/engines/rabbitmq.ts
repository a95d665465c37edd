import type { EngineKind } from '../kind';
import { engineRole } from '../roles';

export const rabbitmq: EngineKind = {
  type: 'rabbitmq',
  defaultPath: 'rabbitmq',
  mountedBy: {
    vault_rabbitmq_secret_backend: {},
  },
  resources: {
    vault_rabbitmq_secret_backend_role: engineRole,
  },
};

import type { EngineKind } from '../kind';
import { engineRole } from '../roles';

export const ssh: EngineKind = {
  type: 'ssh',
  defaultPath: 'ssh',
  resources: {
    vault_ssh_secret_backend_ca: { path: 'config/ca' },
    vault_ssh_secret_backend_role: engineRole,
  },
};

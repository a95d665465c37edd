import type { EngineKind } from '../kind';
import { engineRole } from '../roles';

export const alicloud: EngineKind = {
  type: 'alicloud',
  mountArgument: 'mount',
  resources: {
    // Deployed addresses follow from this identity, although it can differ from the path in Vault.
    vault_alicloud_secret_backend: { identity: (read) => `sys/mounts/${read([], 'alicloud')}`, noun: 'mount' },
    // Deployed addresses follow from this identity, although it can differ from the path in Vault.
    vault_alicloud_secret_backend_role: {
      ...engineRole,
      identity: (read) => `${read([], 'alicloud')}/roles/${read('name')}`,
    },
  },
};

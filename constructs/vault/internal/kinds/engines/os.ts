import type { EngineKind } from '../kind';

export const os: EngineKind = {
  type: 'os',
  mountArgument: 'mount',
  resources: {
    // Deployed addresses follow from this identity, although it can differ from the path in Vault.
    vault_os_secret_backend: { identity: (read) => `sys/mounts/${read([], 'os')}`, noun: 'mount' },
    vault_os_secret_backend_account: {},
    vault_os_secret_backend_host: {},
  },
};

import type { AuthKind } from '../kind';
import { only, unchanged } from '../local';
import { loginRole } from '../roles';

export const kubernetesAuth: AuthKind = {
  type: 'kubernetes',
  isLocal: true,
  label: 'Kubernetes',
  roleFolders: ['role'],
  reportedSetting: 'config',
  alias: 'service account',
  defaultPath: 'kubernetes',
  resources: {
    vault_kubernetes_auth_backend_config: {
      path: 'config',
      setsPermissions: true,
      local: (config, { deadEnd }) => ({
        config: { ...only(config, 'backend'), kubernetes_host: deadEnd, disable_local_ca_jwt: true },
      }),
    },
    vault_kubernetes_auth_backend_role: { ...loginRole, analysed: true, local: unchanged },
  },
};

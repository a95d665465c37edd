import type { AuthKind } from '../kind';
import { loginRole } from '../roles';

export const kubernetesAuth: AuthKind = {
  type: 'kubernetes',
  label: 'Kubernetes',
  roleFolders: ['role'],
  reportedSetting: 'config',
  alias: 'service account',
  defaultPath: 'kubernetes',
  resources: {
    vault_kubernetes_auth_backend_config: { path: 'config', setsPermissions: true },
    vault_kubernetes_auth_backend_role: { ...loginRole, analysed: true },
  },
};

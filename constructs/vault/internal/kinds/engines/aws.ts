import type { EngineKind } from '../kind';
import { readsFolders, update, writesFolders } from '../paths';
import { engineRole, staticRole } from '../roles';

export const aws: EngineKind = {
  type: 'aws',
  defaultPath: 'aws',
  mountedBy: {
    vault_aws_secret_backend: {
      calls: ({ path = 'aws', region = 'us-east-1', sts_endpoint }) => [
        { address: sts_endpoint ?? `sts.${region}.amazonaws.com`, purpose: `credentials from ${path}` },
      ],
    },
  },
  resources: {
    vault_aws_secret_backend_role: { ...engineRole, leavesBehind: 'issued AWS sessions, until they expire' },
    vault_aws_secret_backend_static_role: staticRole,
  },
  escalations: {
    "get credentials with any permission of Vault's AWS user": update('roles/+', 'static-roles/+'),
    "replace Vault's AWS credentials": update('config/root'),
  },
  rules: {
    read: { 'config/+': ['read'], ...readsFolders('roles', 'static-roles') },
    write: { 'config/+': ['create', 'update'], ...writesFolders('roles', 'static-roles') },
  },
};
